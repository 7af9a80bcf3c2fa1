// A tiny shared library that lets servers start without two things which the sandbox refuses.
//
// PostgreSQL asks for 56 bytes of System V shared memory whatever its settings, only to notice a
// second server on the same data, which a job cannot have. It gets a page of its own memory.
// MongoDB aborts unless it can keep passwords from being swapped out, and is told that it can. The
// kernel is never asked. The library is assembled here because a host need not have a compiler.
import type { Arch } from "../seccomp.ts";

const pageBytes = 0x10000;
/** Where each part lies, both in the file and in memory. The page follows the file's own. */
const at = { hash: 0x140, symbols: 0x180, names: 0x240, code: 0x280, dynamic: 0x2c0, end: 0x340 };
const [returnZero, returnPage] = [at.code, at.code + 8];
const functions = {
  shmget: returnZero,
  shmat: returnPage,
  shmctl: returnZero,
  shmdt: returnZero,
  mlock: returnZero,
  munlock: returnZero,
};

type Field = readonly [bytes: 1 | 2 | 4 | 8, value: number];

const u8 = (value: number): Field => [1, value];
const u16 = (value: number): Field => [2, value];
const u32 = (value: number): Field => [4, value];
const u64 = (value: number): Field => [8, value];

const pageAt = pageBytes + at.end;
const toPage = pageAt - returnPage;

/** ELF's number of each machine, and the two functions in eight bytes each. */
const machines: Readonly<Record<Arch, { readonly id: number; readonly code: readonly Field[] }>> = {
  x64: {
    id: 62,
    code: [
      // xor eax, eax; ret
      [0x31, 0xc0, 0xc3, 0, 0, 0, 0, 0].map(u8),
      // lea rax, [rip + page]; ret
      [...[0x48, 0x8d, 0x05].map(u8), u32(toPage - 7), u8(0xc3)],
    ].flat(),
  },
  // mov w0, #0; ret; adr x0, page; ret
  arm64: { id: 183, code: [0x52800000, 0xd65f03c0, 0x10000000 + toPage * 8, 0xd65f03c0].map(u32) },
};

/** @returns the file, for LD_PRELOAD. */
export function assemblePreload(arch: Arch): Buffer {
  const file = Buffer.alloc(at.end);
  const write = (start: number, fields: readonly Field[]): void => {
    let offset = start;
    for (const [bytes, value] of fields) {
      file.writeUIntLE(value, offset, Math.min(bytes, 6));
      offset += bytes;
    }
  };
  const segment = (type: number, flags: number, offset: number, size: number, extra = 0) => {
    const address = offset === 0 ? 0 : pageBytes + offset;
    const place = [offset, address, address, size, size + extra, type === 1 ? pageBytes : 8];
    return [u32(type), u32(flags), ...place.map(u64)];
  };
  const segments = [
    // Loaded: the code, then the dynamic section with the page after it.
    segment(1, 5, 0, at.dynamic),
    segment(1, 6, at.dynamic, at.end - at.dynamic, 4096),
    segment(2, 6, at.dynamic, at.end - at.dynamic),
    // PT_GNU_STACK: without it, the loader makes the stack executable.
    segment(0x6474e551, 6, 0, 0),
  ];
  file.write("\x7fELF\x02\x01\x01", "latin1");
  write(16, [u16(3), u16(machines[arch].id), u32(1), u64(0), u64(64), u64(0), u32(0)]);
  write(52, [u16(64), u16(56), u16(segments.length)]);
  write(64, segments.flat());

  const names = `\0${Object.keys(functions).join("\0")}\0`;
  file.write(names, at.names, "latin1");
  const symbols = Object.entries(functions).map(([name, address]) => {
    const nameAt = names.indexOf(`${name}\0`);
    // A global function, which any section number but 0 marks as defined.
    return [u32(nameAt), u8(0x12), u8(0), u16(1), u64(address), u64(8)];
  });
  write(at.symbols + 24, symbols.flat());
  // One bucket, whose chain leads from the last symbol to the first.
  const chain = [0, ...symbols.keys()];
  write(at.hash, [1, chain.length, symbols.length, ...chain].map(u32));
  write(at.code, machines[arch].code);
  // DT_HASH, DT_STRTAB, DT_SYMTAB, DT_STRSZ and DT_SYMENT, each with its value.
  write(at.dynamic, [4, at.hash, 5, at.names, 6, at.symbols, 10, names.length, 11, 24].map(u64));
  return file;
}
