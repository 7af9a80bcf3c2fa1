// How many pull requests or patches one vote compares, on GitHub as in the terminal.

export const [candidatesMin, candidatesMax] = [2, 10];
