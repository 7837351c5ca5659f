// One verdict for the gates of several clusters, and for the changed files that belong to none of them.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/commands/compare/files/account.hpp"
#include "sim/commands/compare/gate.hpp"
#include "sim/commands/compare/unjudged.hpp"

namespace nines::scenarios {

// An `action` is "added", "changed" or "removed".
class FleetAnswer {
 public:
  // `paths` are those of all changed files.
  FleetAnswer(GateRules rules, const std::vector<std::string>& paths);

  void add(const std::string& path, const char* action, const Gated& gated, const analysis::Book& book);
  void add_unchanged(const std::string& path);
  void add_error(const std::string& path);
  void add_deleted(const std::string& path, const char* action);
  void add_regrouped(const std::string& path);  // Resources have moved into or out of it, unchanged.
  void add_stray_file(const std::string& path, const char* action, FileChange::Status status,
                      const std::string& reason);

  bool is_empty() const { return members_.size() == stray_files_; }  // It has nothing but stray files.
  Gated gated() const;                                               // The suite of each check is its file.
  analysis::Book book() const;

 private:
  struct Member {
    std::string path, action, sentence;
    Gated gated;
  };

  std::string title(const Gated& all) const;

  GateRules rules_;
  Confirmations words_;
  std::vector<Member> members_;
  std::size_t stray_files_ = 0;
  std::size_t regrouped_files_ = 0;
};

}  // namespace nines::scenarios
