/** The command `verify`: checks a certificate or a proof file in exact arithmetic. */
import { readText } from '../../api/node/text.ts';
import { verify as verifyFile } from '../../api/verify.ts';
import { FileError, systemReason } from '../../common/fileError.ts';
import { explainVerification } from '../../output/format/proof.ts';
import { bold } from '../../output/format/table.ts';
import { stdout } from '../terminal/streams.ts';
import { EXIT } from '../terminal/usage.ts';
import { loadWorkspace } from '../theorems/loadTheoremFiles.ts';

export async function verify([path, ...theorems]: string[], { json }: { json?: boolean }): Promise<number> {
  const content = readFile(path);
  const { library, idsByFile, loadErrors } = await loadWorkspace(theorems);
  const invalid = [...idsByFile.values()].flat().find((id) => loadErrors[id]);
  if (invalid) throw loadErrors[invalid];
  const result = verifyFile(content, { library, path });
  stdout().write(`${json ? JSON.stringify(result) : explainVerification(result, { name: path, highlight: bold })}\n`);
  if (result.status !== 'verified') return EXIT.failed;
  return result.passed ? EXIT.passed : EXIT.inconclusive;
}

function readFile(path: string): string {
  try {
    return readText(path);
  } catch (error) {
    throw new FileError({
      where: path,
      problem: `cannot read the file: ${systemReason(error)}`,
      advice: 'Pass a certificate or a proof file.',
    });
  }
}
