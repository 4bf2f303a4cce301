import { Option } from 'commander';
import { ZIP_ENCODINGS, type ZipEncoding } from '#libs/contracts';

export interface ZipEncodingOption {
  readonly encoding?: ZipEncoding;
}

export const zipEncodingOption = (): Option =>
  new Option('--encoding <name>', 'the encoding of the names in a ZIP archive, if they are not UTF-8').choices(
    ZIP_ENCODINGS,
  );
