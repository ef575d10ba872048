/** The oracle that gives the shapes of the weight matrices, for methods such as Muon and Shampoo. */

import { defineOracleValue } from '../oracleDefinition.js';
import { part } from '../problemPart.js';

/** The shapes of the matrices that make up a point, which stores them consecutively in row-major order. */
export const matrices = part<readonly (readonly [rows: number, columns: number])[]>('fixed');

/** The shapes of the matrices that make up a point. */
export const matrixShapes = defineOracleValue<readonly (readonly [rows: number, columns: number])[]>({
  title: 'matrices among its variables',
  coordinates: ({ part }) => part(matrices),
});
