// The log of a film, as README.md describes it, and what the modules make of it. Only tsc reads this file.
type Columns<Name extends string, Cell = number> = Record<Name, Cell[]>;
type ResultFigure = {value: number | null; text: string; label: string; note: string};

type Log = {
  scenario: string;
  title: string;
  subtitle: string;
  partition: number;
  length: number;
  counted: string;
  nouns?: Record<string, string>;
  places: Columns<'name' | 'kind', string> & Columns<'in'>;
  brokers: Columns<'name', string> & Columns<'place'>;
  replicas: Columns<'partition' | 'broker'>;
  roles: Columns<'names', string> & Columns<'at' | 'replica' | 'role'>;
  messages: Columns<'names', string> & Columns<'at' | 'kind' | 'took' | 'from' | 'to'>;
  entries: Columns<'at' | 'replica' | 'written' | 'committed'>;
  clients: Columns<'at' | 'answered' | 'unanswered'>;
  events: Columns<'at' | 'partition'> & Columns<'mark' | 'text' | 'why', string>;
  spans: Columns<'names', string> & Columns<'at' | 'until' | 'kind'>;
  faults: Columns<'at' | 'until'> & Columns<'label' | 'lasts', string>;
  place_faults: Columns<'at' | 'until' | 'place'>;
  quorums: Columns<'at' | 'partition' | 'up' | 'of' | 'needed' | 'lost'>;
  result: Record<'failed' | 'stopped' | 'recovery', ResultFigure> & {outcome: string; verdict: string; alarms: string[]};
  answer: Columns<'label' | 'words', string>;
};

type Span = {at: number; until: number; kind: string};
type Quorum = {up: number; of: number; needed: number; is_lost: boolean};

type Partition = {
  number: number;
  replicas: number[];
  at: number[]; // When each of `leader` began to lead.
  leader: number[];
  longest: number; // The most entries that any replica has written.
  most: number; // The bar of a log shows so many of the newest entries.
  changes: number; // How often a replica changes its role.
  lost: number; // When it first has no leader.
};

type Reel = ReturnType<typeof import('./log.mjs').read_log>;
type Layout = ReturnType<typeof import('./layout.mjs').arrange>;
type Pen = CanvasRenderingContext2D;
type Point = [number, number];
