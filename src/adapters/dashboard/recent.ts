// A map that holds only the entries that were set last.

export class Recent<K, V> extends Map<K, V> {
  readonly #sizeMax: number;

  constructor(sizeMax: number) {
    super();
    this.#sizeMax = sizeMax;
  }

  override set(key: K, value: V): this {
    this.delete(key);
    for (const oldest of this.keys()) {
      if (this.size < this.#sizeMax) break;
      this.delete(oldest);
    }
    return super.set(key, value);
  }
}
