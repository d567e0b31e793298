// The layout of style sheets and scripts; the width is that of the Python code.
export default { printWidth: 100 };
