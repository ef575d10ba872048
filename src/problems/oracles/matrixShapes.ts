import { reading } from '../oracleDefinition.js';
import { part } from '../problemPart.js';

/** Rows and columns of each matrix that a point holds, one after the other and each row by row. */
export const matrices = part<readonly (readonly [rows: number, columns: number])[]>('fixed');

/** Rows and columns of each matrix that a point holds. */
export const matrixShapes = reading<readonly (readonly [rows: number, columns: number])[]>({
  title: 'matrices among its variables',
  coordinates: ({ part }) => part(matrices),
});
