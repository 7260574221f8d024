import { describe, expect, it } from 'vitest'
import { parseRemainingSeconds, parseTimeOfDay } from './parse-time.ts'

describe('parseRemainingSeconds', () => {
  it.each([
    ['37:20', 2240],
    [' 37 : 20 ', 2240],
    ['37.20', 2240],
    ['37’20', 2240],
    ['37 min 20 s', 2240],
    ['37', 2220],
    ['37 min', 2220],
    ['0:45', 45],
    ['1:02:00', 3720],
    ['1 h 02', 3720],
    ['1h', 3600],
    ['−2:00', -120],
    ['-2', -120],
  ])('parses %s', (text, seconds) => {
    expect(parseRemainingSeconds(text)).toBe(seconds)
  })

  it.each(['', '-', 'trente', '37:5', '37:80', '5s', '3720', '1:2:3:4'])('rejects “%s”', text => {
    expect(parseRemainingSeconds(text)).toBeNull()
  })
})

describe('parseTimeOfDay', () => {
  const at = (hours: number, minutes: number, day = 12) => new Date(2026, 10, day, hours, minutes).getTime()

  it.each(['14:05', '14h05', '14 h 05', '14.05', '1405'])('reads %s as the nearest such time', text => {
    expect(parseTimeOfDay(text, at(14, 20))).toBe(at(14, 5))
    expect(parseTimeOfDay(text, at(13, 50))).toBe(at(14, 5))
  })

  it('crosses midnight when that is nearer', () => {
    expect(parseTimeOfDay('23h55', at(0, 10))).toBe(at(23, 55, 11))
    expect(parseTimeOfDay('0:05', at(23, 50))).toBe(at(0, 5, 13))
  })

  it.each([
    ['14', 14],
    ['9h', 9],
  ])('%s is on the hour', (text, hour) => {
    expect(parseTimeOfDay(text, at(12, 0))).toBe(at(hour, 0))
  })

  it.each(['', 'midi', '25:00', '14:60', '14:5'])('rejects “%s”', text => {
    expect(parseTimeOfDay(text, at(12, 0))).toBeNull()
  })
})
