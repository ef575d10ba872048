/** Names the formats that are not read, each with the way to convert it. */

import { InstanceError } from '../../../common/errors.ts';

interface Format {
  /** Matches the beginning of a file. */
  readonly sign: RegExp;
  readonly name: string;
  readonly advice: string;
}

const unpack = (command: string): string => `Unpack it with \`${command}\`.`;
const load = (call: string): string =>
  `In Python, load it with ${call}, and pass the data to Problem.from_data or save them as CSV.`;
const SAVE_SHEET = 'Save the sheet as "CSV UTF-8".';

/** Their signs match bytes, each read as one character. The first match counts. */
const BINARY_FORMATS: readonly Format[] = [
  { sign: /^BZh\d1AY&SY/, name: 'compressed with bzip2', advice: unpack('bunzip2') },
  { sign: /^\xfd7zXZ/, name: 'compressed with xz', advice: unpack('unxz') },
  { sign: /^\(\xb5\/\xfd/, name: 'compressed with Zstandard', advice: unpack('unzstd') },
  {
    sign: /^PK\cC\cD.{26}[^\0/]*?\.npy/s,
    name: 'an .npz file of NumPy',
    advice: load('numpy.load or scipy.sparse.load_npz'),
  },
  {
    sign: /^PK\cC\cD.*(?:\[Content_Types\]\.xml|xl\/|docProps\/|opendocument)/s,
    name: 'a workbook',
    advice: SAVE_SHEET,
  },
  { sign: /^\xd0\xcf\cQ\xe0/, name: 'an Excel workbook', advice: SAVE_SHEET },
  { sign: /^PK\cC\cD/, name: 'a zip archive', advice: unpack('unzip') },
  { sign: /^.{257}ustar[ \0]/s, name: 'a tar archive', advice: unpack('tar xf') },
  { sign: /^\x93NUMPY/, name: 'an .npy file of NumPy', advice: load('numpy.load') },
  { sign: /^MATLAB \d\.\d MAT-file/, name: 'a MATLAB file', advice: 'In MATLAB, save the data with writematrix.' },
  { sign: /^PAR1\cU/, name: 'a Parquet file', advice: load('pandas.read_parquet') },
  { sign: /^ARROW1\0/, name: 'a Feather file', advice: load('pandas.read_feather') },
  { sign: /^\x89HDF/, name: 'an HDF5 file', advice: load('pandas.read_hdf or h5py') },
  { sign: /^\x80[\cB-\cE]/, name: 'a pickle of Python', advice: load('pandas.read_pickle') },
  { sign: /^(?:RDX\d\n)?X\n\0/, name: 'a data file of R', advice: 'In R, load it and save it with write.csv.' },
];

const TEXT_FORMATS: readonly Format[] = [
  {
    sign: /^version https:\/\/git-lfs\./,
    name: 'a pointer of Git LFS',
    advice: 'Download the data with `git lfs pull`.',
  },
  { sign: /^[ \t]*@relation\s/im, name: 'an ARFF file', advice: 'Save the lines below @data as a CSV file.' },
  { sign: /^%%MatrixMarket/i, name: 'a Matrix Market file', advice: load('scipy.io.mmread') },
  { sign: /^\s*(?:<!doctype html|<html)/i, name: 'a web page', advice: 'Download the raw file that it shows.' },
  { sign: /^\s*<\?xml/i, name: 'XML', advice: load('pandas.read_xml') },
  { sign: /^\s*(?:\{\s*"|\[\s*[[{])/, name: 'JSON', advice: load('pandas.read_json') },
];

function rejectFormats(where: string, beginning: string, formats: readonly Format[]): void {
  const format = formats.find(({ sign }) => sign.test(beginning));
  if (format)
    throw new InstanceError({ where, problem: `this is ${format.name}, and not CSV or LIBSVM`, advice: format.advice });
}

/** @throws {@link InstanceError} if the bytes start as a known binary format does. */
export function rejectBinaryFormats(where: string, bytes: Uint8Array): void {
  rejectFormats(where, String.fromCharCode(...bytes.subarray(0, 2000)), BINARY_FORMATS);
}

/** @throws {@link InstanceError} if the text starts as another format does. */
export function rejectTextFormats(where: string, text: string): void {
  rejectFormats(where, text.slice(0, 100_000), TEXT_FORMATS);
}
