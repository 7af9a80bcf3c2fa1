# Model-written exercises. Agents see `signature`, `task` and `example`. `hidden` judges their
# answers, and `solution` only shows that it can be met. Results are JSON.
- signature: sumDigits(n)
  task: Return the sum of the decimal digits of the integer n. Ignore its sign.
  example:
    sumDigits(123): '6'
  hidden:
    sumDigits(0): '0'
    sumDigits(7): '7'
    sumDigits(-45): '9'
    sumDigits(1001): '2'
    sumDigits(99999): '45'
  solution: return [...String(Math.abs(n))].reduce((s, d) => s + Number(d), 0);
- signature: isLeapYear(year)
  task: Return whether year is a leap year in the Gregorian calendar.
  example:
    isLeapYear(2024): 'true'
  hidden:
    isLeapYear(1900): 'false'
    isLeapYear(2000): 'true'
    isLeapYear(2023): 'false'
    isLeapYear(2100): 'false'
    isLeapYear(1996): 'true'
  solution: return year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
- signature: countVowels(text)
  task: Return how many of the letters a, e, i, o and u are in text, in upper or lower case.
  example:
    countVowels("Hello"): '2'
  hidden:
    countVowels(""): '0'
    countVowels("rhythm"): '0'
    countVowels("AEIOU"): '5'
    countVowels("Banana Split"): '4'
  solution: return text.replace(/[^aeiou]/gi, "").length;
- signature: reverseWords(text)
  task: Return the words of text in reverse order, separated by one space. Any number of spaces may
    stand between, before and after the words.
  example:
    reverseWords("one two"): '"two one"'
  hidden:
    reverseWords(""): '""'
    reverseWords("a"): '"a"'
    reverseWords("a  b   c"): '"c b a"'
    reverseWords("  hi there "): '"there hi"'
  solution: return text.split(" ").filter(Boolean).reverse().join(" ");
- signature: secondLargest(numbers)
  task: Return the second largest distinct number of the array, or null if there is none.
  example:
    secondLargest([1, 3, 2]): '2'
  hidden:
    secondLargest([]): 'null'
    secondLargest([4]): 'null'
    secondLargest([5, 5]): 'null'
    secondLargest([10, 9, 10]): '9'
    secondLargest([-1, -2, -3]): '-2'
    secondLargest([100, 20, 3]): '20'
    secondLargest([0, 1]): '0'
  solution: return [...new Set(numbers)].sort((a, b) => b - a)[1] ?? null;
- signature: median(numbers)
  task: Return the median of a non-empty array of numbers, which need not be sorted.
  example:
    median([3, 1, 2]): '2'
  hidden:
    median([5]): '5'
    median([1, 2, 3, 4]): '2.5'
    median([10, 9, 100]): '10'
    median([-5, 20, 3, 1]): '2'
  solution: const s = numbers.toSorted((a, b) => a - b); return (s[(s.length - 1) >> 1] + s[s.length
    >> 1]) / 2;
- signature: chunk(items, size)
  task: Split the array items into arrays of length size. The last one may be shorter.
  example:
    chunk([1, 2, 3], 2): '[[1, 2], [3]]'
  hidden:
    chunk([], 3): '[]'
    chunk([1, 2], 5): '[[1, 2]]'
    chunk([1, 2, 3, 4], 2): '[[1, 2], [3, 4]]'
    chunk([1, 2, 3], 1): '[[1], [2], [3]]'
  solution: 'return Array.from({ length: Math.ceil(items.length / size) }, (_, i) => items.slice(i *
    size, (i + 1) * size));'
- signature: unique(items)
  task: Return the array without repeated values, keeping the first of each in its order.
  example:
    unique([1, 2, 1]): '[1, 2]'
  hidden:
    unique([]): '[]'
    unique([3, 1, 3, 2, 1]): '[3, 1, 2]'
    unique(["b", "a", "b"]): '["b", "a"]'
    unique([1, "1"]): '[1, "1"]'
  solution: return [...new Set(items)];
- signature: capitalize(text)
  task: Return text with the first letter of each word in upper case and all other letters in lower
    case. Words are separated by spaces.
  example:
    capitalize("hello world"): '"Hello World"'
  hidden:
    capitalize(""): '""'
    capitalize("hELLO"): '"Hello"'
    capitalize("a b c"): '"A B C"'
    capitalize("THE END"): '"The End"'
    capitalize("it's ok"): '"It''s Ok"'
  solution: return text.toLowerCase().split(" ").map((w) => w.charAt(0).toUpperCase() +
    w.slice(1)).join(" ");
- signature: isPalindrome(text)
  task: Return whether text reads the same in both directions. Ignore case, and everything but letters
    and digits.
  example:
    isPalindrome("Level"): 'true'
  hidden:
    isPalindrome(""): 'true'
    isPalindrome("ab"): 'false'
    'isPalindrome("A man, a plan, a canal: Panama")': 'true'
    isPalindrome("12 21"): 'true'
    isPalindrome("123"): 'false'
  solution: const s = text.toLowerCase().replace(/[^a-z0-9]/g, ""); return s === [...s].reverse().join("");
- signature: gcd(a, b)
  task: Return the greatest common divisor of two integers that are 0 or more.
  example:
    gcd(12, 18): '6'
  hidden:
    gcd(7, 13): '1'
    gcd(0, 5): '5'
    gcd(5, 0): '5'
    gcd(100, 75): '25'
    gcd(9, 9): '9'
  solution: 'return b === 0 ? a : gcd(b, a % b);'
- signature: isPrime(n)
  task: Return whether the integer n is a prime number.
  example:
    isPrime(7): 'true'
  hidden:
    isPrime(-3): 'false'
    isPrime(0): 'false'
    isPrime(1): 'false'
    isPrime(2): 'true'
    isPrime(9): 'false'
    isPrime(25): 'false'
    isPrime(97): 'true'
  solution: for (let i = 2; i * i <= n; i++) if (n % i === 0) return false; return n > 1;
- signature: runLengths(text)
  task: Replace each run of equal characters in text by the character and the length of the run, also
    for runs of one.
  example:
    runLengths("aab"): '"a2b1"'
  hidden:
    runLengths(""): '""'
    runLengths("x"): '"x1"'
    runLengths("aaabccdd"): '"a3b1c2d2"'
    runLengths("abab"): '"a1b1a1b1"'
  solution: return text.replace(/(.)\1*/g, (run, c) => c + run.length);
- signature: runningTotals(numbers)
  task: Return an array that has, at each index, the sum of the numbers up to and including that index.
  example:
    runningTotals([1, 2, 3]): '[1, 3, 6]'
  hidden:
    runningTotals([]): '[]'
    runningTotals([5]): '[5]'
    runningTotals([1, -1, 4]): '[1, 0, 4]'
    runningTotals([0, 0, 2, 2]): '[0, 0, 2, 4]'
  solution: let sum = 0; return numbers.map((n) => (sum += n));
- signature: rotateLeft(items, steps)
  task: Return the array rotated to the left by steps, which is 0 or more and may exceed its length.
  example:
    rotateLeft([1, 2, 3], 1): '[2, 3, 1]'
  hidden:
    rotateLeft([], 2): '[]'
    rotateLeft([1, 2, 3], 0): '[1, 2, 3]'
    rotateLeft([1, 2, 3], 3): '[1, 2, 3]'
    rotateLeft([1, 2, 3], 5): '[3, 1, 2]'
    rotateLeft([1, 2, 3, 4], 2): '[3, 4, 1, 2]'
  solution: return items.map((_, i) => items[(i + steps) % items.length]);
- signature: isBalanced(text)
  task: Return whether the round brackets in text are balanced and properly nested. Ignore other
    characters.
  example:
    isBalanced("(a)"): 'true'
  hidden:
    isBalanced(""): 'true'
    isBalanced(")("): 'false'
    isBalanced("(()"): 'false'
    isBalanced("(a(b)c)()"): 'true'
    isBalanced("())"): 'false'
    isBalanced("x"): 'true'
  solution: let open = 0; for (const c of text) { if (c === "(") open++; if (c === ")" && --open < 0)
    return false; } return open === 0;
- signature: clamp(value, low, high)
  task: Return value limited to the range from low to high.
  example:
    clamp(5, 0, 3): '3'
  hidden:
    clamp(-1, 0, 3): '0'
    clamp(2, 0, 3): '2'
    clamp(0, 0, 0): '0'
    clamp(-7, -9, -8): '-8'
  solution: return Math.min(high, Math.max(low, value));
- signature: formatSeconds(seconds)
  task: Format a whole number of seconds as minutes, a colon, and two digits of seconds. Minutes may
    exceed 59.
  example:
    formatSeconds(75): '"1:15"'
  hidden:
    formatSeconds(0): '"0:00"'
    formatSeconds(5): '"0:05"'
    formatSeconds(60): '"1:00"'
    formatSeconds(600): '"10:00"'
    formatSeconds(3725): '"62:05"'
  solution: return Math.floor(seconds / 60) + ":" + String(seconds % 60).padStart(2, "0");
- signature: toKebabCase(name)
  task: Convert a camelCase name to lower-case words that are joined by hyphens.
  example:
    toKebabCase("fontSize"): '"font-size"'
  hidden:
    toKebabCase(""): '""'
    toKebabCase("color"): '"color"'
    toKebabCase("borderTopLeftRadius"): '"border-top-left-radius"'
    toKebabCase("zIndex"): '"z-index"'
  solution: return name.replace(/[A-Z]/g, (c) => "-" + c.toLowerCase());
- signature: areAnagrams(a, b)
  task: Return whether two words have the same letters equally often. Ignore case.
  example:
    areAnagrams("listen", "silent"): 'true'
  hidden:
    areAnagrams("", ""): 'true'
    areAnagrams("aab", "abb"): 'false'
    areAnagrams("Tea", "Eat"): 'true'
    areAnagrams("a", "aa"): 'false'
    areAnagrams("abc", "abd"): 'false'
  solution: return [...a.toLowerCase()].sort().join() === [...b.toLowerCase()].sort().join();
- signature: longestWord(text)
  task: Return the longest word of text. Words are separated by spaces. Of equally long words, return
    the first.
  example:
    longestWord("a big tree"): '"tree"'
  hidden:
    longestWord(""): '""'
    longestWord("one two six"): '"one"'
    longestWord("go faster now"): '"faster"'
    longestWord("x yy"): '"yy"'
  solution: 'return text.split(" ").reduce((best, w) => (w.length > best.length ? w : best));'
- signature: flatten(items)
  task: Return the values of an array that is nested to any depth, as one flat array.
  example:
    flatten([1, [2, 3]]): '[1, 2, 3]'
  hidden:
    flatten([]): '[]'
    flatten([[[]]]): '[]'
    flatten([1, [2, [3, [4]]], 5]): '[1, 2, 3, 4, 5]'
    flatten([["ab"], "c"]): '["ab", "c"]'
  solution: return items.flat(Infinity);
- signature: range(start, end)
  task: Return the integers from start up to but not including end. If end is not greater than start,
    return an empty array.
  example:
    range(1, 4): '[1, 2, 3]'
  hidden:
    range(0, 0): '[]'
    range(5, 2): '[]'
    range(-2, 1): '[-2, -1, 0]'
    range(3, 4): '[3]'
  solution: 'return Array.from({ length: Math.max(0, end - start) }, (_, i) => start + i);'
- signature: ordinal(n)
  task: 'Return the positive integer n with its English ordinal suffix: st, nd, rd or th.'
  example:
    ordinal(2): '"2nd"'
  hidden:
    ordinal(1): '"1st"'
    ordinal(3): '"3rd"'
    ordinal(4): '"4th"'
    ordinal(11): '"11th"'
    ordinal(12): '"12th"'
    ordinal(21): '"21st"'
    ordinal(103): '"103rd"'
    ordinal(113): '"113th"'
  solution: return n + ((Math.floor(n / 10) % 10 !== 1 && ["th", "st", "nd", "rd"][n % 10]) || "th");
- signature: truncate(text, length)
  task: If text is longer than length, return its first length characters followed by "...". Otherwise
    return text.
  example:
    truncate("abcdef", 3): '"abc..."'
  hidden:
    truncate("", 2): '""'
    truncate("abc", 3): '"abc"'
    truncate("abcd", 3): '"abc..."'
    truncate("hello world", 5): '"hello..."'
    truncate("ab", 0): '"..."'
  solution: 'return text.length > length ? text.slice(0, length) + "..." : text;'
- signature: countWords(text)
  task: Return the number of words in text. Words are separated by any amount of white space.
  example:
    countWords("a b"): '2'
  hidden:
    countWords(""): '0'
    countWords("   "): '0'
    countWords(" one  two "): '2'
    countWords("a\tb\nc"): '3'
    countWords("word"): '1'
  solution: return text.split(/\s+/).filter(Boolean).length;
- signature: fibonacci(n)
  task: Return the Fibonacci number at index n, where index 0 gives 0 and index 1 gives 1.
  example:
    fibonacci(6): '8'
  hidden:
    fibonacci(0): '0'
    fibonacci(1): '1'
    fibonacci(2): '1'
    fibonacci(10): '55'
    fibonacci(20): '6765'
  solution: let [a, b] = [0, 1]; while (n-- > 0) [a, b] = [b, a + b]; return a;
- signature: intersection(a, b)
  task: Return the values that are in both arrays, each once, in the order of a.
  example:
    intersection([1, 2], [2, 3]): '[2]'
  hidden:
    intersection([], [1]): '[]'
    intersection([1, 1, 2], [1]): '[1]'
    intersection([3, 2, 1], [1, 2, 3]): '[3, 2, 1]'
    intersection([1], [2]): '[]'
  solution: return [...new Set(a)].filter((x) => b.includes(x));
- signature: zip(a, b)
  task: Return pairs of the values at equal indexes of two arrays. Stop at the end of the shorter array.
  example:
    zip([1, 2], ["a", "b"]): '[[1, "a"], [2, "b"]]'
  hidden:
    zip([], []): '[]'
    zip([1, 2, 3], [4]): '[[1, 4]]'
    zip([1], [2, 3]): '[[1, 2]]'
    zip([0, 0], [1, 2]): '[[0, 1], [0, 2]]'
  solution: return a.slice(0, b.length).map((x, i) => [x, b[i]]);
- signature: isSorted(numbers)
  task: Return whether no number of the array is smaller than the one before it.
  example:
    isSorted([1, 2, 3]): 'true'
  hidden:
    isSorted([]): 'true'
    isSorted([1]): 'true'
    isSorted([2, 2, 3]): 'true'
    isSorted([1, 3, 2]): 'false'
    isSorted([9, 10]): 'true'
    isSorted([2, 1]): 'false'
  solution: return numbers.every((n, i) => i === 0 || numbers[i - 1] <= n);
- signature: moveZeros(numbers)
  task: Return the array with all zeros moved to the end, and the other numbers in their order.
  example:
    moveZeros([0, 1, 2]): '[1, 2, 0]'
  hidden:
    moveZeros([]): '[]'
    moveZeros([0, 0]): '[0, 0]'
    moveZeros([0, 0, 3, 0, 1]): '[3, 1, 0, 0, 0]'
    moveZeros([4, -1]): '[4, -1]'
    moveZeros([-2, 0, 5]): '[-2, 5, 0]'
  solution: return [...numbers.filter((n) => n !== 0), ...numbers.filter((n) => n === 0)];
- signature: hammingDistance(a, b)
  task: Return the number of positions at which two strings differ, or -1 if their lengths differ.
  example:
    hammingDistance("abc", "abd"): '1'
  hidden:
    hammingDistance("", ""): '0'
    hammingDistance("a", "ab"): '-1'
    hammingDistance("karolin", "kathrin"): '3'
    hammingDistance("abc", "abc"): '0'
    hammingDistance("ab", "ba"): '2'
  solution: 'return a.length === b.length ? [...a].filter((c, i) => c !== b[i]).length : -1;'
- signature: collatzSteps(n)
  task: Return how many steps take the positive integer n to 1. A step halves an even number, and
    turns an odd one into 3n + 1.
  example:
    collatzSteps(6): '8'
  hidden:
    collatzSteps(1): '0'
    collatzSteps(2): '1'
    collatzSteps(3): '7'
    collatzSteps(16): '4'
    collatzSteps(27): '111'
  solution: 'return n === 1 ? 0 : 1 + collatzSteps(n % 2 ? 3 * n + 1 : n / 2);'
- signature: initials(name)
  task: Return the first letter of each word of name in upper case, each followed by a full stop.
  example:
    initials("ada lovelace"): '"A.L."'
  hidden:
    initials("Plato"): '"P."'
    initials("john ronald reuel tolkien"): '"J.R.R.T."'
    initials("Grace Hopper"): '"G.H."'
  solution: return name.split(" ").map((w) => w[0].toUpperCase() + ".").join("");
- signature: commonPrefix(words)
  task: Return the longest string that all words of the array start with. For an empty array, return
    an empty string.
  example:
    commonPrefix(["flow", "flat"]): '"fl"'
  hidden:
    commonPrefix([]): '""'
    commonPrefix(["one"]): '"one"'
    commonPrefix(["a", "b"]): '""'
    commonPrefix(["test", "te", "tea"]): '"te"'
    commonPrefix(["ab", ""]): '""'
  solution: return words.reduce((p, w) => { while (!w.startsWith(p)) p = p.slice(0, -1); return p; },
    words[0] ?? "");
- signature: transpose(matrix)
  task: Return the transpose of a non-empty rectangular matrix, given as an array of rows.
  example:
    transpose([[1, 2], [3, 4]]): '[[1, 3], [2, 4]]'
  hidden:
    transpose([[1]]): '[[1]]'
    transpose([[1, 2, 3]]): '[[1], [2], [3]]'
    transpose([[1], [2]]): '[[1, 2]]'
    transpose([[1, 2, 3], [4, 5, 6]]): '[[1, 4], [2, 5], [3, 6]]'
  solution: return matrix[0].map((_, i) => matrix.map((row) => row[i]));
- signature: maskDigits(text)
  task: Return text with every character but the last four replaced by "#".
  example:
    maskDigits("123456"): '"##3456"'
  hidden:
    maskDigits(""): '""'
    maskDigits("12"): '"12"'
    maskDigits("1234"): '"1234"'
    maskDigits("12345"): '"#2345"'
    maskDigits("4556364607935616"): '"############5616"'
  solution: return text.slice(-4).padStart(text.length, "#");
- signature: mostFrequent(numbers)
  task: Return the number that occurs most often in a non-empty array. Of equally frequent numbers,
    return the smallest.
  example:
    mostFrequent([1, 2, 2]): '2'
  hidden:
    mostFrequent([7]): '7'
    mostFrequent([3, 1]): '1'
    mostFrequent([10, 9, 10, 9]): '9'
    mostFrequent([5, 4, 5, 4, 5]): '5'
    mostFrequent([-1, -1, 2]): '-1'
  solution: const times = (n) => numbers.filter((x) => x === n).length; return numbers.toSorted((a, b)
    => times(b) - times(a) || a - b)[0];
- signature: swapCase(text)
  task: Return text with upper-case letters in lower case and lower-case letters in upper case.
  example:
    swapCase("aB"): '"Ab"'
  hidden:
    swapCase(""): '""'
    swapCase("Hello, World 1"): '"hELLO, wORLD 1"'
    swapCase("ABC"): '"abc"'
    swapCase("xyz"): '"XYZ"'
  solution: 'return text.replace(/[a-z]/gi, (c) => (c < "a" ? c.toLowerCase() : c.toUpperCase()));'
- signature: largestGap(numbers)
  task: Return the largest absolute difference between two neighbouring numbers of the array, or 0 if
    it has fewer than two.
  example:
    largestGap([1, 5, 6]): '4'
  hidden:
    largestGap([]): '0'
    largestGap([3]): '0'
    largestGap([10, 1, 4]): '9'
    largestGap([2, 2]): '0'
    largestGap([1, 4, 2, 9]): '7'
    largestGap([-5, 5, 0]): '10'
  solution: return Math.max(0, ...numbers.slice(1).map((n, i) => Math.abs(n - numbers[i])));
