-- In the style of a script that MySQL Workbench generates from a model.
SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ENGINE_SUBSTITUTION';
DROP SCHEMA IF EXISTS `library` ;
CREATE SCHEMA IF NOT EXISTS `library` DEFAULT CHARACTER SET latin1 ;
USE `library` ;

CREATE TABLE IF NOT EXISTS `library`.`library` (
  `id` INT NOT NULL AUTO_INCREMENT,
  `town` VARCHAR(45) NULL,
  PRIMARY KEY (`id`))
ENGINE = InnoDB;

CREATE TABLE IF NOT EXISTS `library`.`book` (
  `library_id` INT NOT NULL,
  INDEX `place_idx` (`library_id` ASC) VISIBLE,
  CONSTRAINT `place`
    FOREIGN KEY (`library_id`)
    REFERENCES `library`.`library` (`id`))
ENGINE = InnoDB;

CREATE TABLE IF NOT EXISTS `library`.`log` (`line` TEXT)
ENGINE = MyISAM;

USE `library`;
CREATE  OR REPLACE VIEW `towns` AS SELECT library.town FROM library.library JOIN library.book;

DELIMITER $$
USE `library`$$
CREATE DEFINER = CURRENT_USER TRIGGER `library`.`opened` AFTER INSERT ON `library` FOR EACH ROW
BEGIN
  INSERT INTO `library`.`log` VALUES (NEW.town); -- it's kept
END$$
DELIMITER ;

START TRANSACTION;
INSERT INTO `library`.`library` (`id`, `town`) VALUES (DEFAULT, 'Köln');
INSERT INTO `library`.`book` (`library_id`) VALUES (1);
COMMIT;
