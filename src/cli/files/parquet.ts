/** Writes the iterations of runs in the Parquet format. */

import { parquetWriteBuffer } from 'hyparquet-writer';
import type { RecordColumn } from '../../api/experiments/records.ts';

/** Encodes integer columns as INT32 and the others as DOUBLE. `metadata` goes into the file's key-value metadata. */
export function toParquet(columns: readonly RecordColumn[], metadata: Readonly<Record<string, unknown>>): Uint8Array {
  return new Uint8Array(
    parquetWriteBuffer({
      columnData: columns.map(({ name, isInteger, values }) => ({
        name,
        data: [...values],
        type: isInteger ? 'INT32' : 'DOUBLE',
      })),
      kvMetadata: Object.entries(metadata).map(([key, value]) => ({
        key: `boundlab.${key}`,
        value: typeof value === 'string' ? value : JSON.stringify(value),
      })),
      createdBy: 'boundlab',
    }),
  );
}
