/**
 * Compact binary encoding of JSON values, for links. Known strings and object shapes (lists of field names) are
 * written as table indexes. An unknown one is written in full once, then added to its table.
 *
 * A value starts with a varint `n`. If `n` is even, the value is the string at index n / 2 of the table. If it is odd,
 * (n - 1) / 2 is a `TypeCode`, which says what follows.
 *
 * An object is its shape's index + 1, then its values. A new shape is written as 0, then a count and the field names.
 */
import { writeVarint, readVarint, readString, writeString, type ByteReader } from './bytes.ts'

/** Dictionaries shared by the encoder and the decoder. A shape is the list of an object's field names. */
export interface Tables {
  readonly texts: string[]
  readonly shapes: (readonly string[])[]
}

const TypeCode = {
  Null: 0,
  False: 1,
  True: 2,
  /** Followed by a byte length and UTF-8. The string is added to the table. */
  Text: 3,
  /** Followed by a count and the values. */
  List: 4,
  Object: 5,
  /** This and `Negative` are followed by the absolute value, as a varint. */
  Unsigned: 6,
  Negative: 7,
  /** Followed by the number as a string. */
  Float: 8,
  /** Code `Digits + k` is the string of the integer k, such as "42". Nothing follows. */
  Digits: 9,
} as const

/** Appends a value. It must be plain data without cycles; a field that is undefined is left out. */
export function writeValue(bytes: number[], value: unknown, tables: Tables): void {
  const writeTypeCode = (typeCode: number) => writeVarint(bytes, 2 * typeCode + 1)
  if (typeof value === 'string') {
    const tableIndex = tables.texts.indexOf(value)
    const numericValue = /^(?:0|[1-9]\d{0,14})$/.test(value) ? Number(value) : -1
    if (tableIndex >= 0) writeVarint(bytes, 2 * tableIndex)
    else if (numericValue >= 0) writeTypeCode(TypeCode.Digits + numericValue)
    else {
      writeTypeCode(TypeCode.Text)
      writeString(bytes, value)
      tables.texts.push(value)
    }
  } else if (typeof value === 'number') {
    const isInteger = Number.isSafeInteger(value) && !Object.is(value, -0)
    writeTypeCode(!isInteger ? TypeCode.Float : value < 0 ? TypeCode.Negative : TypeCode.Unsigned)
    if (isInteger) writeVarint(bytes, Math.abs(value))
    else writeString(bytes, Object.is(value, -0) ? '-0' : String(value))
  } else if (Array.isArray(value)) {
    writeTypeCode(TypeCode.List)
    writeVarint(bytes, value.length)
    for (const item of value) writeValue(bytes, item, tables)
  } else if (typeof value === 'object' && value !== null) {
    writeTypeCode(TypeCode.Object)
    writeObject(bytes, value as Record<string, unknown>, tables)
  } else {
    writeTypeCode(value === true ? TypeCode.True : value === false ? TypeCode.False : TypeCode.Null)
  }
}

/** Appends an object without a type code, for positions that always hold an object. */
export function writeObject(bytes: number[], value: Readonly<Record<string, unknown>>, tables: Tables): void {
  const names = Object.keys(value).filter(name => value[name] !== undefined)
  const tableIndex = tables.shapes.findIndex(
    shape => shape.length === names.length && shape.every(name => names.includes(name)),
  )
  writeVarint(bytes, tableIndex + 1)
  if (tableIndex < 0) {
    writeVarint(bytes, names.length)
    for (const name of names) writeValue(bytes, name, tables)
    tables.shapes.push(names)
  }
  for (const name of tables.shapes[tableIndex < 0 ? tables.shapes.length - 1 : tableIndex])
    writeValue(bytes, value[name], tables)
}

const DEPTH_LIMIT = 12

export function readValue(reader: ByteReader, tables: Tables, depth = 0): unknown {
  const header = readVarint(reader)
  if (header % 2 === 0) return lookUpText(reader, tables, header / 2)
  const code = (header - 1) / 2
  switch (code) {
    case TypeCode.Null:
      return null
    case TypeCode.False:
      return false
    case TypeCode.True:
      return true
    case TypeCode.Text: {
      const text = readString(reader)
      tables.texts.push(text)
      return text
    }
    case TypeCode.List:
      return readList(reader, tables, depth)
    case TypeCode.Object:
      return readObject(reader, tables, depth)
    case TypeCode.Unsigned:
      return readVarint(reader)
    case TypeCode.Negative:
      return -readVarint(reader)
    case TypeCode.Float:
      return Number(readString(reader))
    default:
      return String(code - TypeCode.Digits)
  }
}

function lookUpText(reader: ByteReader, { texts }: Tables, index: number): string {
  if (index >= texts.length) reader.isMalformed = true
  return reader.isMalformed ? '' : texts[index]
}

/** Reads an item count. Each item takes at least a byte, so the count cannot exceed the remaining input. */
function readCount(reader: ByteReader, depth: number): number {
  const count = readVarint(reader)
  if (depth >= DEPTH_LIMIT || count > reader.bytes.length - reader.offset) reader.isMalformed = true
  return reader.isMalformed ? 0 : count
}

function readList(reader: ByteReader, tables: Tables, depth: number): unknown[] {
  const list: unknown[] = []
  for (let remaining = readCount(reader, depth); remaining > 0 && !reader.isMalformed; remaining--)
    list.push(readValue(reader, tables, depth + 1))
  return list
}

/** Reads the number of a shape in `shapes`, or a new shape, which is added to them. Empty if malformed. */
export function readShape(reader: ByteReader, tables: Tables, shapes: Tables['shapes'], depth: number) {
  const shapeNumber = readVarint(reader)
  if (shapeNumber === 0) shapes.push(readList(reader, tables, depth) as string[])
  const shape = shapes.at(shapeNumber - 1)
  if (!shape?.every(name => typeof name === 'string')) reader.isMalformed = true
  return reader.isMalformed ? [] : shape!
}

export function readObject(reader: ByteReader, tables: Tables, depth = 0): Record<string, unknown> {
  const shape = readShape(reader, tables, tables.shapes, depth)
  if (depth >= DEPTH_LIMIT) reader.isMalformed = true
  const entries: [string, unknown][] = []
  for (const name of shape) if (!reader.isMalformed) entries.push([name, readValue(reader, tables, depth + 1)])
  // `fromEntries` creates even `__proto__` as an own property, which validation then rejects.
  return Object.fromEntries(entries)
}
