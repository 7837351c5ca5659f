// The strict decoder: each struct of a file has one table of fields. Decoding, defaults, explanations, the JSON Schema and the page of the file
// format all come from these tables.
#pragma once

#include "scenarios/reader/text/codecs.hpp"
#include "scenarios/reader/text/context.hpp"
#include "scenarios/reader/text/schema_text.hpp"
#include "scenarios/reader/text/table.hpp"
