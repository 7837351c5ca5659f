// Computes how often each element of a scope runs. Mean numbers of tokens flow through the graph in topological order. The head of a loop multiplies
// them by its mean number of passes, inner loops first, as in Wu and Larus, "Static branch frequency and program profile analysis" (1994).
#include "scenarios/reader/import/bpmn/bpmn_graph.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include <fmt/format.h>

namespace nines::scenarios::bpmn {
namespace {

constexpr double rounding = 1e-9;

// The dominator tree of a graph without cycles. The jump pointers of Myers' random-access stack find a common ancestor in logarithmic time.
class Dominators {
 public:
  explicit Dominators(std::size_t size) : nodes_(size) {}

  void add(std::size_t node, std::size_t parent) {
    const Entry above = nodes_[parent], far = nodes_[above.jump];
    nodes_[node] = {parent, above.depth - far.depth == far.depth - nodes_[far.jump].depth ? far.jump : parent, above.depth + 1};
  }
  std::size_t parent(std::size_t node) const { return nodes_[node].parent; }
  std::size_t common(std::size_t a, std::size_t b) const {
    if (nodes_[a].depth < nodes_[b].depth) std::swap(a, b);
    while (nodes_[a].depth > nodes_[b].depth) a = nodes_[nodes_[a].jump].depth < nodes_[b].depth ? nodes_[a].parent : nodes_[a].jump;
    while (a != b) {
      const bool is_too_far = nodes_[a].jump == nodes_[b].jump;
      a = is_too_far ? nodes_[a].parent : nodes_[a].jump;
      b = is_too_far ? nodes_[b].parent : nodes_[b].jump;
    }
    return a;
  }

 private:
  struct Entry {
    std::size_t parent = 0, jump = 0, depth = 0;
  };
  std::vector<Entry> nodes_;
};

// The elements that a path reaches, in reverse postorder. Only the flows that close a loop lead backwards in it.
std::vector<std::size_t> path_order(const Scope& scope) {
  std::vector<std::size_t> order;
  std::vector<bool> seen(scope.elements.size());
  std::vector<std::pair<std::size_t, std::size_t>> stack{{0, 0}};
  while (!stack.empty()) {
    const auto [element, done] = stack.back();
    const std::vector<std::size_t>& out = scope.elements[element].out;
    if (done == out.size()) {
      order.push_back(element);
      stack.pop_back();
      continue;
    }
    ++stack.back().second;
    const std::size_t next = scope.flows[out[done]].to;
    if (!seen[next]) stack.emplace_back(next, 0);
    seen[next] = true;
  }
  std::reverse(order.begin(), order.end());
  return order;
}

// Elements are numbered by their position in path_order() here. Position 0 is the entry, which is never the head of a loop.
class Paths {
 public:
  Paths(const Model& model, const Scope& scope)
      : model_(model),
        scope_(scope),
        order_(path_order(scope)),
        position_(scope.elements.size(), no_index),
        steps_(order_.size()),
        edges_(scope.flows.size()),
        dominators_(order_.size()),
        tokens_(order_.size()),
        carried_(scope.flows.size()),
        work_left_(2'000'000 + 20 * static_cast<std::ptrdiff_t>(scope.flows.size())) {
    for (std::size_t at = 0; at < order_.size(); ++at) position_[order_[at]] = at;
  }

  Result<Visits> visits() {
    find_dominators();
    for (std::size_t at = order_.size(); at-- > 0;) find_heads(at);
    for (std::size_t at = 0; at < order_.size(); ++at) weigh(at);
    if (!errors_.empty()) return fail(std::move(errors_));
    for (std::size_t at = order_.size(); at-- > 0 && work_left_ > 0;)
      if (steps_[at].repeats) find_passes(at);
    do {
      spread(0, order_.size() - 1, Pass::regular);
    } while (!settle() && work_left_ > 0);

    Visits visits{.elements = std::vector<double>(scope_.elements.size()), .flows = carried_};
    for (std::size_t at = 0; at < order_.size(); ++at) steps_[at].regular = tokens_[at];
    spread(0, order_.size() - 1, Pass::single);
    for (std::size_t at = 0; at < order_.size(); ++at) visits.elements[order_[at]] = steps_[at].regular + tokens_[at];
    for (std::size_t flow = 0; flow < carried_.size(); ++flow)
      if (!is_back(flow)) visits.flows[flow] += carried_[flow];
    note_defaults(visits);
    if (errors_.empty() && work_left_ <= 0) report(0, "the loops of {} are too complex to count; give shares to fewer of them");
    if (!errors_.empty()) return fail(std::move(errors_));
    return visits;
  }

 private:
  // A loop without a share runs once. Its way back is a dead end, so the tokens on it are additional ones, and have a pass of their own.
  enum class Pass { regular, one_loop, single };
  enum class Default { none, even_branches, even_combinations };

  struct Step {
    std::size_t head = 0;        // The earliest element to which all paths from here must return. 0 if a path leads to an end.
    std::size_t last_latch = 0;  // For the head of a loop: the last element with a flow back to it.
    bool has_no_exit = false;    // It is the head of a loop that no sequence flow leaves.
    bool repeats = false;        // It is the head of a loop, and regular tokens return to it.
    bool is_endless = false;
    bool forks = false;
    Default applied = Default::none;
    double passes = 1;
    double side_entries = 0;  // Tokens that enter the loop in its middle and arrive here by a flow back.
    double arrivals = 0, regular = 0;
  };
  struct Edge {
    std::size_t head = 0;  // As for a step.
    bool returns = false;  // It leads back into a loop, although its source has a way out of that loop.
    double chance = 0;
    double single = 0;  // The tokens that it gets in a loop that runs once.
  };

  const Element& element(std::size_t at) const { return scope_.elements[order_[at]]; }
  std::size_t source(std::size_t flow) const { return position_[scope_.flows[flow].from]; }
  std::size_t target(std::size_t flow) const { return position_[scope_.flows[flow].to]; }
  bool is_back(std::size_t flow) const { return source(flow) != no_index && target(flow) <= source(flow); }
  bool is_boundary(std::size_t flow) const { return scope_.flows[flow].type == Flow::Type::boundary; }

  template <class... Values>
  void report(std::size_t at, fmt::format_string<std::string, Values...> text, Values... values) {
    const Label& label = element(at).label;
    errors_.push_back({model_.place(scope_, label), fmt::format(text, quoted_name(label), std::move(values)...)});
  }

  void find_dominators() {
    for (std::size_t at = 1; at < order_.size(); ++at) {
      std::size_t above = no_index;
      for (const std::size_t flow : element(at).in) {
        if (is_back(flow)) steps_[at].last_latch = std::max(steps_[at].last_latch, source(flow));
        if (source(flow) < at) above = above == no_index ? source(flow) : dominators_.common(above, source(flow));
      }
      dominators_.add(at, above);
    }
  }

  // A boundary event is an exception, so it does not count as the exit of a loop.
  void find_heads(std::size_t at) {
    std::size_t earliest = no_index;
    for (const std::size_t flow : element(at).out) {
      std::size_t head = is_back(flow) ? target(flow) : steps_[target(flow)].head;
      for (; head > at && work_left_-- > 0; head = steps_[head].head) steps_[head].repeats = true;  // The flow enters a later loop in its middle.
      edges_[flow].head = head;
      if (!is_boundary(flow)) earliest = std::min(earliest, head);
    }
    if (earliest == no_index) earliest = 0;
    for (const std::size_t flow : element(at).out) edges_[flow].returns = edges_[flow].head > earliest;
    Step& step = steps_[at];
    step.has_no_exit = step.repeats = at > 0 && earliest == at;
    step.head = earliest < at ? earliest : 0;
  }

  void weigh(std::size_t at) {
    std::vector<std::size_t> branches;
    for (const std::size_t flow : element(at).out)
      if (!is_boundary(flow)) branches.push_back(flow);
    if (is_choice(at, branches)) {
      weigh_choice(at, branches);
    } else {
      weigh_fork(at, branches);
    }
    const double completes = weigh_boundary_events(at);
    for (const std::size_t flow : branches) edges_[flow].chance *= completes;
    double sum = 0;
    for (const std::size_t flow : element(at).out) {
      const Edge& edge = edges_[flow];
      sum += edge.chance;
      if (edge.chance > 0 && edge.head > 0 && edge.head != steps_[at].head) steps_[edge.head].repeats = true;
    }
    steps_[at].forks = sum > 1 + rounding;
  }

  // Whether exactly one branch is taken. Diagrams without gateways draw a decision as conditions on the flows that leave a task.
  bool is_choice(std::size_t at, const std::vector<std::size_t>& branches) const {
    const Kind kind = element(at).kind;
    if (branches.size() < 2 || kind == Kind::parallel_gateway) return false;
    if (kind == Kind::entry) return scope_.has_start_event;
    if (kind == Kind::exclusive_gateway || kind == Kind::event_gateway) return true;
    std::size_t exits = 0, open = 0, plain = 0;
    double given = 0;
    for (const std::size_t flow : branches) {
      if (!edges_[flow].returns) ++exits;
      if (!scope_.flows[flow].share) ++open;
      if (scope_.flows[flow].type == Flow::Type::plain) ++plain;
      given += scope_.flows[flow].share.value_or(0);
    }
    return open > 0 && given <= 1 && (exits == 1 || (plain == 0 && kind != Kind::inclusive_gateway));
  }

  void weigh_choice(std::size_t at, const std::vector<std::size_t>& branches) {
    std::vector<std::size_t> exits, returns;
    double given = 0;
    for (const std::size_t flow : branches) {
      const std::optional<double>& share = scope_.flows[flow].share;
      given += edges_[flow].chance = share.value_or(0);
      if (!share) (edges_[flow].returns ? returns : exits).push_back(flow);
    }
    if (given > 1 + rounding) return report(at, "the shares of the branches of {} add up to {:g}; expected at most 1", given);
    if (exits.empty()) exits.swap(returns);
    if (exits.empty()) {
      // Three shares of 0.33 are close enough.
      if (given < 0.99 - rounding)
        return report(at, "the shares of all branches of {} add up to {:g}; expected 1, or one branch without a share", given);
      for (const std::size_t flow : branches) edges_[flow].chance /= given;
    }
    const double rest = given < 1 - rounding ? 1 - given : 0;
    for (const std::size_t flow : exits) edges_[flow].chance = rest / static_cast<double>(exits.size());
    if (exits.size() > 1 && rest > 0) steps_[at].applied = Default::even_branches;
    if (rest == 0 && std::none_of(branches.begin(), branches.end(), [&](std::size_t f) { return edges_[f].returns && edges_[f].chance > 0; })) return;
    for (const std::size_t flow : returns) edges_[flow].single = 1 / static_cast<double>(returns.size());
  }

  // Each branch is taken independently of the others.
  void weigh_fork(std::size_t at, const std::vector<std::size_t>& branches) {
    const auto is = [&](Flow::Type type) { return [this, type](std::size_t flow) { return scope_.flows[flow].type == type; }; };
    const Kind kind = element(at).kind;
    const bool all_run = kind == Kind::parallel_gateway || branches.size() == 1;
    const bool lacks_conditions = kind == Kind::inclusive_gateway && std::none_of(branches.begin(), branches.end(), is(Flow::Type::conditional));
    std::vector<std::size_t> open;
    std::size_t fallback = no_index;
    double given = 0, none_holds = 1;
    for (const std::size_t flow : branches) {
      Edge& edge = edges_[flow];
      if (const std::optional<double>& share = scope_.flows[flow].share) {
        given += edge.chance = *share;
        none_holds *= 1 - *share;
      } else if (edge.returns) {
        edge.single = 1;
      } else if (!all_run && is(Flow::Type::fallback)(flow)) {
        fallback = flow;
      } else if (!all_run && (lacks_conditions || is(Flow::Type::conditional)(flow))) {
        open.push_back(flow);
      } else {
        given += edge.chance = 1;
      }
    }
    // Each condition holds in half of the cases. Without a default flow, at least one branch must be taken.
    const auto count = static_cast<double>(open.size());
    const double all_fail = std::pow(0.5, count);
    if (fallback != no_index) edges_[fallback].chance = none_holds * all_fail;
    for (const std::size_t flow : open)
      edges_[flow].chance = fallback != no_index ? 0.5 : given > 0 ? std::max(0.5, (1 - given) / count) : 0.5 / (1 - all_fail);
    if (!open.empty()) steps_[at].applied = Default::even_combinations;
  }

  // Returns the probability that the activity completes.
  double weigh_boundary_events(std::size_t at) {
    double given = 0, thrown = element(at).aborts;
    for (const std::size_t index : element(at).out) {
      if (!is_boundary(index)) continue;
      const Flow& flow = scope_.flows[index];
      Edge& edge = edges_[index];
      (!flow.share && edge.returns ? edge.single : edge.chance) = flow.share.value_or(flow.thrown);
      if (scope_.elements[flow.to].interrupts) (flow.share ? given : thrown) += edge.chance;
    }
    if (given > 1 + rounding) report(at, "the shares of the interrupting boundary events of {} add up to {:g}; expected at most 1", given);
    return std::max(0.0, 1 - given - thrown);
  }

  // The tokens that arrive from the elements at `first` and later, after a join has merged them.
  double arrivals_at(std::size_t at, std::size_t first, Pass pass) const {
    double sum = 0, most = 0, least = 0;
    for (const std::size_t flow : element(at).in) {
      if (source(flow) < first || source(flow) >= at || carried_[flow] == 0) continue;
      least = sum == 0 ? carried_[flow] : std::min(least, carried_[flow]);
      most = std::max(most, carried_[flow]);
      sum += carried_[flow];
    }
    const Kind kind = element(at).kind;
    if (kind != Kind::parallel_gateway && kind != Kind::inclusive_gateway) return sum;
    // A join fires at most once for each token of its split. A parallel join of alternatives would block, so it is read as the merge that was meant.
    const std::size_t split = std::max(dominators_.parent(at), first);
    if (kind == Kind::parallel_gateway && steps_[split].forks) return least;
    return std::max(most, std::min(sum, tokens_[split] + (pass == Pass::single ? steps_[split].regular : 0)));
  }

  // Sends one token from `first` through the elements up to `last`.
  void spread(std::size_t first, std::size_t last, Pass pass) {
    for (std::size_t at = first; at <= last; ++at) {
      Step& step = steps_[at];
      step.arrivals = at > first ? arrivals_at(at, first, pass) : pass == Pass::single ? 0 : 1;
      tokens_[at] = (step.arrivals + (pass == Pass::regular ? step.side_entries : 0)) * step.passes;
      for (const std::size_t flow : element(at).out) {
        const Edge& edge = edges_[flow];
        carried_[flow] = tokens_[at] * edge.chance + (pass == Pass::single ? (tokens_[at] + step.regular) * edge.single : 0);
      }
      work_left_ -= static_cast<std::ptrdiff_t>(element(at).in.size() + element(at).out.size());
    }
  }

  double returning_to(std::size_t head) const {
    double sum = 0;
    for (const std::size_t flow : element(head).in)
      if (is_back(flow)) sum += carried_[flow];
    return sum;
  }

  void find_passes(std::size_t head) {
    Step& step = steps_[head];
    spread(head, step.last_latch, Pass::one_loop);
    const double again = returning_to(head);
    step.repeats = again < 1 - rounding;
    step.is_endless = !step.repeats;
    if (step.repeats) step.passes = 1 / (1 - again);
  }

  // Returns whether every head of a loop has passed on all tokens that came back. One pass is enough unless a loop has a second entry.
  bool settle() {
    bool is_settled = true;
    for (std::size_t at = 0; at < order_.size(); ++at) {
      if (!steps_[at].repeats) continue;
      const double missing = steps_[at].arrivals + returning_to(at) - tokens_[at];
      if (missing > rounding * tokens_[at]) {
        steps_[at].side_entries += missing;
        is_settled = false;
      }
    }
    return is_settled;
  }

  void note_defaults(Visits& visits) {
    std::set<std::size_t> single_loops;
    for (std::size_t at = 0; at < order_.size(); ++at) {
      const Step& step = steps_[at];
      if (visits.elements[order_[at]] == 0) continue;
      if (step.applied == Default::even_branches) ++(at == 0 ? visits.even_starts : visits.even_gateways);
      if (step.applied == Default::even_combinations) ++visits.even_combinations;
      for (const std::size_t flow : element(at).out)
        if (edges_[flow].single > 0) single_loops.insert(edges_[flow].head);
      if (!step.is_endless) continue;
      if (!step.has_no_exit) {
        report(at, "the loop at {} never ends with these shares; the share of the flow that loops back must be below 1");
      } else if (scope_.can_be_interrupted) {
        single_loops.insert(at);
      } else {
        report(at, "the loop at {} never ends; it needs a gateway with a flow that leaves it");
      }
    }
    visits.single_loops = static_cast<int>(single_loops.size());
    for (std::size_t i = 0; i < position_.size(); ++i)
      if (position_[i] == no_index && scope_.elements[i].kind != Kind::event_sub_process) ++visits.unconnected;
  }

  const Model& model_;
  const Scope& scope_;
  std::vector<std::size_t> order_, position_;
  std::vector<Step> steps_;
  std::vector<Edge> edges_;
  Dominators dominators_;
  std::vector<double> tokens_, carried_;  // The result of the latest spread(), for each step and for each flow.
  std::ptrdiff_t work_left_;              // It keeps the time linear if very many loops are nested or overlap.
  Errors errors_;
};

}  // namespace

Result<Visits> visits_of(const Model& model, const Scope& scope) { return Paths(model, scope).visits(); }

}  // namespace nines::scenarios::bpmn
