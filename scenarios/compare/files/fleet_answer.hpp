// One verdict for the gates of several clusters, and for the changed files that belong to none of them.
#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/compare/gate.hpp"

namespace nines::scenarios {

// An `action` is "added", "changed" or "removed".
class FleetAnswer {
 public:
  explicit FleetAnswer(GateRules rules) : rules_(std::move(rules)) {}

  void add(const std::string& path, const char* action, const Gated& gated, const analysis::Book& book);
  void add_unchanged(const std::string& path);
  void add_error(const std::string& path);
  void add_deleted(const std::string& path, const char* action);
  void add_stray_file(const std::string& path, const char* action);

  std::size_t clusters() const { return members_.size() - stray_files_; }
  Gated gated() const;  // The suite of each check is its file.
  analysis::Book book() const;

 private:
  struct Member {
    std::string path, action, sentence;
    Gated gated;
  };

  std::string title(const Gated& all) const;

  GateRules rules_;
  std::vector<Member> members_;
  std::size_t stray_files_ = 0;
};

}  // namespace nines::scenarios
