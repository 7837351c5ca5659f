#include "sim/commands/compare/files/image_changes.hpp"

#include <algorithm>
#include <vector>

#include "scenarios/reader/import/kubernetes/programs.hpp"
#include "scenarios/reader/text/release.hpp"
#include "sim/commands/compare/files/change_rules.hpp"
#include "sim/commands/compare/files/reach.hpp"

namespace nines::scenarios {
namespace {

// "${TAG:-v3.5.21-debian-12}@sha256:ab" has the prefix "${TAG:-v" and the suffix "-debian-12}".
struct ImageTag {
  std::string prefix, suffix;
  std::vector<int> numbers;
  bool is_pre_release = false;

  explicit ImageTag(std::string text) {
    text = text.substr(0, text.find('@'));
    prefix = text.substr(0, text.find_first_of("0123456789"));
    text.erase(0, prefix.size());
    numbers = numbers_of_release(text);
    suffix = text.substr(std::min(text.size(), text.find_first_not_of(".0123456789")));
    is_pre_release = !pre_release_of(text).empty();
  }

  // A suffix may count the builds, as "-r3" does. One with a dot may hold a second release.
  std::string variant() const {
    std::string text = suffix;
    if (text.find('.') == std::string::npos) std::erase_if(text, [](char c) { return c >= '0' && c <= '9'; });
    return prefix + text;
  }
};

// The repository without its registry, and under the publisher's first name.
std::string path_of_image(std::string repository) {
  const std::string first = repository.substr(0, repository.find('/'));
  const bool has_host = first != repository && first.find_first_of(".:") != std::string::npos;
  if (has_host) repository.erase(0, first.size() + 1);
  if (repository.find('/') == std::string::npos && (!has_host || first.ends_with("docker.io")))
    repository.insert(0, "library/");
  repository = '/' + repository + '/';
  for (const ChangeRule& rule : change_rules().moved_images)
    for (const auto& [old_name, new_name] : rule.names)
      if (const std::size_t at = repository.find('/' + new_name + '/'); at != std::string::npos)
        repository.replace(at + 1, new_name.size(), old_name);
  return repository;
}

// A mirror may put further folders in front of the publisher's. Without one, the registry is the publisher.
bool is_same_image(const std::string& one, const std::string& other) {
  const auto mirrors = [](const std::string& mirror, const std::string& origin) {
    return std::ranges::count(origin, '/') > 2 && mirror.ends_with(origin);
  };
  const std::string first = path_of_image(one), second = path_of_image(other);
  return mirrors(first, second) || mirrors(second, first);
}

// A tag such as "latest" may be another release in another registry. A chart gives a missing tag.
bool has_pinned_tag(const RawDifference& one, const RawTree& root) {
  const RawTree* tag = tree_below(one.find_in(root, 1), {"tag"});
  if (tag == nullptr) return one.part() == "values";
  return ImageTag(only_value(tag).value_or("")).numbers.size() > 1;
}

bool is_from_other_registry(const RawDifference& one, const ComparedFiles& files) {
  if (!has_pinned_tag(one, files.after)) return false;
  if (one.key.ends_with("/image/registry/"))
    return one.part() == "values" && !contains_text(one.find_in(files.after), "/");
  if (!one.key.ends_with("/image/repository/")) return false;
  const auto was = value_or_default(one, files.before), is = value_or_default(one, files.after);
  return was && is && is_same_image(*was, *is);
}

// These programs keep their data and their clients within a major release. The brokers may not.
bool has_compatible_minors(const RawDifference& one, const RawTree& root) {
  if (one.key == "/values/elasticsearch/image/tag/" || one.key == "/values/elasticsearch/imagetag/")
    return true;
  const auto repository = only_value(tree_below(one.find_in(root, 1), {"repository"}));
  if (!repository) return false;
  const Software software = software_of_image(image_of(*repository));
  if (software.is_search_engine() || software.role == Role::postgresql) return true;
  const bool is_in_pod = one.key.ends_with("containers/#/image/tag/");
  return is_in_pod && !serves_cluster(*repository) &&
         has_container_of_product(tree_below(one.find_in(root, 4), {"containers"}));
}

// From 3.5 on, ZooKeeper's release notes ask for no upgrade procedure (unverified: quoted by others).
// Confluent's images use the numbers of its platform, which contains ZooKeeper 3.5 or later from 6.0 on.
bool is_recent_zookeeper(const RawDifference& one, const RawTree& root, const std::vector<int>& release) {
  const std::string name =
      image_of(only_value(tree_below(one.find_in(root, 1), {"repository"})).value_or("")).name;
  if (name == "cp-zookeeper") return release >= std::vector{6};
  return name == "zookeeper" && release >= std::vector{3, 5, 5} && release < std::vector{4};
}

// Another digest of the tag "8.9" may be an earlier patch.
bool may_refuse_earlier_patch(const RawDifference& one, const RawTree& root) {
  const auto repository = only_value(tree_below(one.find_in(root, 1), {"repository"}));
  if (!repository || one.part() == "values") return true;
  const Software software = software_of_image(image_of(*repository));
  return software.is_zeebe() || software.is_search_engine();
}

// An image without a tag is the latest one, unless a chart or a patch supplies the tag.
std::optional<std::string> tag_in(const RawDifference& one, const RawTree& root) {
  const bool is_omitted =
      one.key == "/compose/services/#/image/tag/" && one.find_in(root) == nullptr &&
      only_value(tree_below(one.find_in(root, 1), {"repository"})).value_or("$").find_first_of("$@") ==
          std::string::npos;
  return is_omitted ? "latest" : only_value(one.find_in(root));
}

std::optional<std::string> why_tag_is_harmless(const RawDifference& one, const ComparedFiles& files) {
  const auto old_text = tag_in(one, files.before), text = tag_in(one, files.after);
  if (!old_text || !text) return std::nullopt;
  if (*old_text == *text) return "the value is the default";
  const std::string plain = tag_without_new_console(*old_text, *text);
  if (*old_text == plain) return "it only adds the web console";
  const ImageTag was(*old_text), is(plain);
  if (is.numbers.size() < 2 || was.numbers.size() != is.numbers.size()) return std::nullopt;
  if (was.numbers == is.numbers && is.numbers.size() < 3 && may_refuse_earlier_patch(one, files.after))
    return std::nullopt;
  if (was.numbers == is.numbers && was.prefix == is.prefix && was.suffix == is.suffix)
    return "it is another build of the same release";
  if (was.variant() != is.variant() || was.is_pre_release || is.is_pre_release) return std::nullopt;
  if (is.numbers < was.numbers || is.numbers[0] != was.numbers[0]) return std::nullopt;
  if (is.numbers == was.numbers) return "it is another build of the same release";
  if (is.numbers[1] == was.numbers[1]) return "it is a later patch of the same release";
  if (is.numbers[0] > 0 &&
      (has_compatible_minors(one, files.after) || is_recent_zookeeper(one, files.after, was.numbers)))
    return "it is a later minor release, and the service is not a broker";
  return std::nullopt;
}

}  // namespace

std::string tag_without_new_console(const std::string& earlier, std::string tag) {
  if (earlier.find("management") != std::string::npos) return tag;
  if (tag == "management") return "latest";
  for (const std::string_view word : {"-management", "management-"})
    if (const std::size_t at = tag.find(word); at != std::string::npos) return tag.erase(at, word.size());
  return tag;
}

bool has_container_of_product(const RawTree* containers) {
  const auto runs_brokers = [](const auto& entry) {
    const RawTree* image = tree_below(&entry.second, {"image", "repository"});
    return image != nullptr && !image->values.empty() && runs_product(image->values.front().text);
  };
  return containers != nullptr && std::ranges::any_of(containers->children, runs_brokers);
}

std::optional<std::string> why_image_is_harmless(const RawDifference& one, const ComparedFiles& files) {
  if (one.key.ends_with("/image/tag/") || one.key.ends_with("/imagetag/"))
    return why_tag_is_harmless(one, files);
  if (is_from_other_registry(one, files)) return "it is the same image from another registry";
  return std::nullopt;
}

}  // namespace nines::scenarios
