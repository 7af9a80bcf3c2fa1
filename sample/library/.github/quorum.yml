version: 1
test: node --test --test-isolation=none
checks:
  required: [test]
