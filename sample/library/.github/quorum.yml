version: 1
test: node --test --experimental-test-isolation=none
checks:
  required: [test]
