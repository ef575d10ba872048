/** The default theme, with the style sheet of KaTeX. */
import 'katex/dist/katex.min.css';
import './style.css';

export { default } from 'vitepress/theme';
