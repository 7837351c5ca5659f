// What the page keeps, and the parts of the server's answers that its modules read. Only tsc reads this file.
type Values = Record<string, string>;
type Problem = {what: string; source?: string; line?: number};
type Answered<Answer> = {answer?: Answer; errors?: Problem[]; cancelled?: string};

type Field = {name: string; label: string; help: string; kind: string; group: string};
type FieldValue = {name: string; value: string; choices: {value: string; text: string}[]};
type Control = {field: Field; value: FieldValue};

type Change = {field: string; value: string};
type Imported = {notes: string[]; assumed: {field: string; words: string}[]};
type Recipe = {library?: string; text?: string; imported?: Imported | null; changes: Change[]};

type Design = {
  id: string;
  text: string;
  point: string;
  product: string;
  recipe: Recipe;
  values: FieldValue[];
  controls: {deciding: string[]; assumed: string[]; assumptions: string[]; usual: string[]; keys: Control[]};
  requirements: Values;
  demands: Change[];
  without_helm: string;
};

// A design with a name is a candidate.
type Tried = Pick<Design, 'id' | 'text' | 'point' | 'product' | 'recipe'> & {letter: string; name?: string};

type Kept = {
  view: string;
  wanted: (Recipe & {origin: string; fields?: string[]}) | null;
  shown: Design | null;
  tried: Tried[];
  letters: number;
  own: {key: string; recipe: Recipe}[];
  pinned: string | null;
  is_pin_chosen: boolean;
  drafts: Record<string, string | undefined>;
  fault: {on: string; seconds: number} | null;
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
  with_instances: string[];
};

// The details of the events `accepted` and `answered`.
type Accepted = {before: Design | null; shown: Design; origin: string; fields?: string[]};
type Ended = {origin: string; errors?: Problem[]};
