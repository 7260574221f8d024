import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { parseYaml } from './yaml-file.ts'

describe.each(['\u00A0', '\u202F'])('the no-break space %#', space => {
  // `_` is one that stands for a space, and `~` one that belongs to a text.
  it.each([
    'a:_1\nb_: 2\nc_:_3\nd: _4\n"e"_:_5',
    '\uFEFF---\r\na:_\r\n__b:_1\r\n_\r\n_ c:_2',
    'story:\n__-_cue_:_"Fin~:~oui"_# l’un\n____plus:_1s\n__-_-_a',
    'act:_{_type:_crash,_on_:_[_a,_b_],\n__cue:_Note~:~oui_}\nb:_1',
    'a:_&base_{ b:_1 }\nc:\n__<<:_*base',
    'things:\n  Il en reste un:_{ kind:_text }\n  Autre_:_1',
    "a:_Bon, note~:~l'un {b:~c} -~d\nb:_-~1\nc:_'d''e:~f'",
    'a:_|\n  b:~c\n\n  -~d\n  ~e\nf:_>\n__g~:~h\ni:_1',
    'a: "b\n  c:~d \\" e:~f"\ng: h\n  i~:~j\nk:_1',
    'a:\n  - Alice~:~SRE\n  - le site~:~A\nb: [note~:~oui]\nc:\n  Note~:~oui',
    '{"a":"b,~c:~d",_"e":_1}',
  ])('is read in %j', yaml => {
    const value: unknown = parse(yaml.replaceAll('_', ' ').replaceAll('~', space), { merge: true })
    expect(parseYaml(yaml.replaceAll(/[_~]/g, space))).toEqual(expect.objectContaining({ value }))
  })

  it('keeps the line of another mistake', () => {
    expect(parseYaml(`a:${space}1\nb:${space}"c`)).toMatchObject({ ok: false, line: 2 })
  })
})
