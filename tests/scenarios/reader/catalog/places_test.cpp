// Regions are found by their city or country, and each lies in its country.
#include "scenarios/reader/catalog/places.hpp"

#include <algorithm>

#include <gmock/gmock.h>

#include "scenarios/reader/schema/resources.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {
namespace places_test {

const cost::PriceBook& cloud(std::string_view name) {
  const auto& books = embedded_catalogs().prices;
  return **std::find_if(books.begin(), books.end(), [&](const auto& book) { return book->name == name; });
}

std::string region(std::string_view provider, std::string_view place) {
  const cost::Region* found = region_at(cloud(provider), place);
  return found == nullptr ? "none" : found->name;
}

TEST(Places, ACityOrCountryNamesARegion) {
  EXPECT_EQ(region("aws", "frankfurt"), "eu-central-1");
  EXPECT_EQ(region("gcp", "Frankfurt"), "europe-west3");
  EXPECT_EQ(region("azure", "FRANKFURT"), "germanywestcentral");
  EXPECT_EQ(region("azure", "germany"), "germanywestcentral") << "the other German region has no zones";
  EXPECT_EQ(region("aws", "eu-west-1"), "eu-west-1");
  for (const char* spelling : {"São Paulo", "sao-paulo", "sao_paulo"}) EXPECT_EQ(region("aws", spelling), "sa-east-1") << spelling;
  EXPECT_EQ(region("aws", "Zürich"), "eu-central-2");
  for (const char* nowhere : {"", ".", "atlantis", "\xc3"}) EXPECT_EQ(region("aws", nowhere), "none") << nowhere;
}

TEST(Places, EveryListedCityAndEveryCountryIsFound) {
  for (const char* provider : {"aws", "azure", "gcp"}) {
    const std::vector<std::string> cities = cities_of(cloud(provider));
    EXPECT_GT(cities.size(), 25U);
    for (const std::string& city : cities) {
      EXPECT_THAT(city, testing::MatchesRegex("[a-z-]+")) << "users cannot type it";
      EXPECT_NE(region(provider, city), "none") << city;
    }
    for (const cost::Region& one : cloud(provider).regions) EXPECT_EQ(area_named(one.country), one.country) << one.name;
  }
}

TEST(Places, AnAreaHasANameAndACode) {
  for (const char* name : {"eu", "the EU", "European Union"}) EXPECT_EQ(area_named(name), "the EU");
  for (const char* name : {"DE", "germany"}) EXPECT_EQ(area_named(name), "Germany");
  EXPECT_EQ(area_named("U.K."), "United Kingdom");
  EXPECT_EQ(area_named("europe"), std::nullopt);
}

TEST(Places, LondonAndZurichAreNotInTheEu) {
  std::vector<std::string> inside;
  for (const cost::Region& one : cloud("aws").regions)
    if (lies_in(one, "the EU")) inside.push_back(one.name);
  EXPECT_THAT(inside, testing::UnorderedElementsAre("eu-central-1", "eu-north-1", "eu-south-1", "eu-south-2", "eu-west-1", "eu-west-3"));
  EXPECT_TRUE(lies_in(*region_at(cloud("aws"), "zurich"), "Switzerland"));
  EXPECT_FALSE(lies_in(*region_at(cloud("aws"), "zurich"), "Germany"));
}

}  // namespace places_test
}  // namespace nines::scenarios
