#include "scenarios/reader/import/kafka/images.hpp"

#include <vector>

#include <fmt/format.h>

#include "scenarios/reader/import/products/products.hpp"
#include "scenarios/reader/text/release.hpp"

namespace nines::scenarios {

// docs.confluent.io, "Supported Versions and Interoperability". Strimzi's tags look like 0.45.0-kafka-3.9.0.
std::optional<std::string> kafka_release_of_vendor(const Image& image) {
  constexpr std::string_view mark = "-kafka-";
  if (const std::size_t at = image.tag.find(mark); at != std::string::npos)
    return image.tag.substr(at + mark.size());
  if (image.repository.find("strimzi") != std::string::npos) return "";
  const std::vector<int> numbers = numbers_of_release(image.release);
  // As in the names of Kafka's archives, "2.13-2.8.1" is Kafka 2.8.1 for Scala 2.13. Kafka 2 ended with 2.8.
  if (numbers >= std::vector{2, 11} && numbers < std::vector{3}) {
    const std::string own = image.tag.substr(image.tag.find('-') + 1);
    return own != image.tag && numbers_of_release(own) >= std::vector{2, 8} ? own : "";
  }
  if (!image.name.starts_with("cp-") && image.name.find("confluent") == std::string::npos) {
    const bool is_before_kraft = numbers.size() >= 2 && numbers < std::vector{2, 8};
    return is_before_kraft ? std::optional(std::string()) : std::nullopt;
  }
  if (numbers.size() < 2 || numbers[0] < 6 || numbers[0] > 8) return "";
  return fmt::format("{}.{}", numbers[0] - 4, numbers[1] + (numbers[0] == 6 ? 6 : 0));
}

bool is_ignored_by_kafka_image(const SeenProgram& program, std::string_view variable) {
  if (!variable.starts_with("KAFKA_CFG_")) return false;
  const Image image = program.image();
  return image.name.starts_with("cp-") || image.repository.find("apache/kafka") != std::string::npos;
}

bool is_kafka_before(const SeenProgram& program, int major, int minor) {
  const std::vector<int> release = numbers_of_release(tag_of_product(program));
  return release.size() >= 2 && release < std::vector{major, minor};
}

}  // namespace nines::scenarios
