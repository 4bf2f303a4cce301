-- In the style of an export from a German phpMyAdmin.
SET SQL_MODE = "NO_AUTO_VALUE_ON_ZERO";
START TRANSACTION;

--
-- Datenbank: `library`
--

DELIMITER $$
--
-- Prozeduren
--
CREATE DEFINER=`root`@`localhost` PROCEDURE `tidy` ()   DELETE FROM `library`.`book`$$

DELIMITER ;

CREATE TABLE `book` (
  `id` int(11) NOT NULL,
  `lent` date NOT NULL DEFAULT '0000-00-00'
) ENGINE=MyISAM DEFAULT CHARSET=latin1;

INSERT INTO `book` (`id`, `lent`) VALUES
(0, '0000-00-00'),
(1, '2020-01-01');

CREATE TABLE `loans` (
`id` int(11)
);
DROP TABLE IF EXISTS `loans`;

CREATE ALGORITHM=UNDEFINED DEFINER=`root`@`localhost` SQL SECURITY DEFINER VIEW `library`.`loans`  AS SELECT `library`.`book`.`id` AS `id` FROM `library`.`book` ;

ALTER TABLE `book`
  ADD PRIMARY KEY (`id`) USING BTREE;

ALTER TABLE `book`
  MODIFY `id` int(11) NOT NULL AUTO_INCREMENT, AUTO_INCREMENT=2;
COMMIT;
