// What the page keeps, and the parts of the server's answers that its modules read. Only tsc reads this file.
type Values = Record<string, string>;
type Problem = {what: string; source?: string; line?: number};
type Answered<Answer> = {answer?: Answer; errors?: Problem[]; cancelled?: string};

type Field = {name: string; label: string; help: string; kind: string; group: string};
type FieldValue = {name: string; value: string; choices: {value: string; text: string}[]; label?: string; like?: string};
type Control = {field: Field; value: FieldValue};

type Change = {field: string; value: string};
type Step = {what: string; changes: string[]; gains: string[]; price: string; doubt: string; change: Change};
type Finding = {subject: string; harm: string; title: string; sentences: string[]; keys: string[]; fix: Step | null};
// The page does not read `files`; see ../review/own_files.hpp. Work that release 0.4.0 saved lacks it.
type Imported = {notes: string[]; assumed: {field: string; words: string}[]; files?: string};
type Recipe = {library?: string; text?: string; imported?: Imported | null; changes: Change[]};

type Tile = {label: string; figure: string; note: string};
type Tone = '' | 'met' | 'undecided' | 'poor' | 'missed';
type RoundTrip = {from: string; to: string; seconds: number; is_assumed: boolean};
// See ../overview/design_overview.hpp. `parts` has the words for the value of each field.
type Overview = {
  board: Board;
  ratings: {row: string; tone: Tone; words: string}[];
  verdict: {count: string; remark: string; checks: {tone: Tone; words: string; shortfall: string}[]};
  round_trips: RoundTrip[];
  parts: Values;
};

type Design = {
  id: string;
  text: string;
  point: string;
  product: string;
  title: string;
  recipe: Recipe;
  values: FieldValue[];
  tiles: Tile[];
  terms: {name: string; meaning: string}[];
  overview: Overview;
  controls: {deciding: string[]; assumed: string[]; assumptions: string[]; usual: string[]; keys: Control[]};
  findings: Finding[];
  requirements: Values;
  demands: Change[];
  without_helm: string;
};

// A design with a name is a candidate. `from` is the letter of the design that was changed to get this one.
type Tried = Pick<Design, 'id' | 'text' | 'point' | 'product' | 'recipe'> & {
  parts: Values;
  letter: string;
  name?: string;
  from?: string;
  corrections?: Change[]; // Those that it has not been evaluated with yet. See corrections.mjs.
};

// The answer to `compare`. `trades` says for each point what changing the shown design into it costs and buys.
type Difference = {words: string; mark: string};
type Comparison = {
  names: string[];
  apart: string[];
  differences: {lines: Difference[]};
  overview: {board: Board; trades: string[]; since_pinned: {figures: Difference[]; trade: string} | null};
};

// A design of the chart. Without `tried`, it is a neighbour of the shown one. See survey.mjs.
type Rival = {id: string; row: BoardRow; tried?: Tried; words: string; trade: string; open: () => unknown};
type Survey = {board: Board; rivals: Rival[]; ranges: number[][]; is_complete: boolean; product: string};

type Kept = {
  view: string;
  wanted: (Recipe & {origin: string; fields?: string[]}) | null;
  shown: Design | null;
  tried: Tried[];
  letters: number;
  own: {key: string; recipe: Recipe}[];
  pinned: string | null;
  is_pin_chosen: boolean;
  previous: string | null;
  plotted: number;
  drafts: Record<string, string | undefined>;
  fault: {on: string; seconds: number; rival?: string} | null;
  requirements: Values | null;
  advice: {page: string; scenario: string; requirements: Values; growth?: string; later_costs?: string} | null;
  has_own_requirements: boolean;
  saved: string;
};

type Setup = {
  key: string;
  example: string;
  usual_example: string;
  most_tried: number;
  design_fields: Field[];
  advice_fields: Field[];
  advice_values: FieldValue[];
  regions: {cloud: string; value: string; text: string; city: string; nearest: Values}[];
  with_instances: string[];
};

// The details of the events `accepted` and `answered`.
type Accepted = {before: Design | null; shown: Design; origin: string; fields?: string[]};
type Ended = {origin: string; errors?: Problem[]};
