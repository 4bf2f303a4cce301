-- HeidiSQL Version:             12.6.0.6765

/*!50503 SET NAMES utf8mb4 */;
/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;

-- Dumping structure for table library.books
CREATE TABLE IF NOT EXISTS `books` (
  `id` int NOT NULL AUTO_INCREMENT,
  `title` varchar(50) NOT NULL,
  `cover` blob,
  PRIMARY KEY (`id`) USING BTREE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4;

DELETE FROM `books`;
INSERT IGNORE INTO `books` (`id`, `title`, `cover`) VALUES
	(0, 'It\'s in library.books', _binary 0x00ff27),
	(1, 'Tea // milk', NULL);

-- Dumping structure for view library.titles
CREATE TABLE `titles` (
	`title` VARCHAR(50) NOT NULL COLLATE 'utf8mb4_general_ci'
) ENGINE=MyISAM;

-- Dumping structure for trigger library.tidy
SET @OLDTMP_SQL_MODE=@@SQL_MODE, SQL_MODE='STRICT_TRANS_TABLES,NO_ENGINE_SUBSTITUTION';
DELIMITER //
CREATE TRIGGER `tidy` BEFORE INSERT ON `books` FOR EACH ROW BEGIN
	SET NEW.title = trim(NEW.title);
END//
DELIMITER ;
SET SQL_MODE=@OLDTMP_SQL_MODE;

DROP TABLE IF EXISTS `titles`;
CREATE ALGORITHM=UNDEFINED SQL SECURITY DEFINER VIEW `library`.`titles` AS select `library`.`books`.`title` AS `title` from `library`.`books` ;

/*!40101 SET SQL_MODE=IFNULL(@OLD_SQL_MODE, '') */;
