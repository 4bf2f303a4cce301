const asianEncodings = {
  'windows-874': 'Thai',
  gbk: 'Simplified Chinese',
  big5: 'Traditional Chinese',
  shift_jis: 'Japanese',
  'euc-kr': 'Korean',
};

/** English texts for choosing the encoding of a file, or of the names in an archive. */
export const encodings = {
  option: (language: string, encoding: string) => `${language} (${encoding})`,
  text: {
    label: 'Encoding',
    help: (sample: string) => `The file is not in UTF-8. Choose the encoding in which this line is correct: ${sample}`,
    languages: {
      'utf-8': 'Unicode',
      'windows-1252': 'Western European',
      macintosh: 'Western European on a Mac',
      'windows-1250': 'Central European',
      'windows-1257': 'Baltic',
      'windows-1251': 'Cyrillic',
      'windows-1253': 'Greek',
      'windows-1254': 'Turkish',
      'windows-1255': 'Hebrew',
      'windows-1256': 'Arabic',
      ...asianEncodings,
      'windows-1258': 'Vietnamese',
      'utf-16le': 'Unicode',
    },
  },
  zip: {
    label: 'Encoding of the names',
    help: 'Choose the language of the computer that made the ZIP archive.',
    choose: 'Choose a language',
    languages: {
      cp850: 'Western European',
      cp437: 'US English',
      cp852: 'Central European',
      cp775: 'Baltic',
      cp866: 'Cyrillic',
      cp737: 'Greek',
      cp857: 'Turkish',
      cp862: 'Hebrew',
      ...asianEncodings,
      'windows-1252': 'Western European, not from Windows',
      'windows-1250': 'Central European, not from Windows',
      'windows-1251': 'Cyrillic, not from Windows',
    },
  },
};
