// A product's own nouns in tables and sentences.
#include "analysis/report/rewording.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace nines::analysis::rewording_test {

ProductWords nats() { return {.broker = "server", .partition = "stream"}; }

TEST(Rewording, ReplacesTheNounsOfSentences) {
  EXPECT_EQ(reworded("Partitions wait: 2 brokers (broker 0) hold a partition's replicas, says the broker.", nats()),
            "Streams wait: 2 servers (server 0) hold a stream's replicas, says the server.");
}

TEST(Rewording, KeepsKeysOptionsAndNames) {
  for (const char* text :
       {"--set cluster.brokers=5", "--only partitions=3", "write 'partitions: 1'", "{nodes: 3, brokers: 3}", "CPU of brokers-0",
        "zone-partition and broker-crash", "3 nodes of pool 'brokers' in a", "pool brokers", "a network partition", "brokers.yaml", "partitioning"})
    EXPECT_EQ(reworded(text, nats()), text);
}

TEST(Rewording, KeepsTheKeysOfTablesAndCellsOfOneWord) {
  Book book;
  Table& sheet = book.sheets.emplace_back();
  sheet.key = "brokers";
  sheet.title = "All brokers";
  sheet.columns = {{"partitions", "partitions", ""}};
  sheet.rows = {{{"brokers"}}, {{"2 brokers"}}};
  const Table own = reworded(book, nats()).sheets.front();
  EXPECT_EQ(own.key, "brokers");
  EXPECT_EQ(own.title, "All servers");
  EXPECT_EQ(own.columns[0].key, "partitions");
  EXPECT_EQ(own.columns[0].title, "streams");
  EXPECT_EQ(own.rows[0][0].text, "brokers");
  EXPECT_EQ(own.rows[1][0].text, "2 servers");
}

TEST(Rewording, KeepsAScenarioFileInATableValid) {
  const std::string file = "topology:\n  regions:  # Each region has zones.\n";
  Book book;
  Table& sheet = book.sheets.emplace_back();
  sheet.columns = {{"words", "", ""}, verbatim_column("scenario")};
  sheet.rows = {{{"2 regions"}, {file}}};
  sheet.rows.push_back({{"3 zones"}, {"nodePools: {main: {nodes: 3, zones: east/*}}"}});
  const Table own = reworded(book, {.has_own_sites = true}).sheets.front();
  EXPECT_EQ(own.rows[0][0].text, "2 sites");
  EXPECT_EQ(own.rows[0][1].text, file);
  EXPECT_EQ(own.rows[1][1].text, sheet.rows[1][1].text);
}

TEST(Rewording, TakesOnlyNounsThatAllProductsShareAndThatNameNoPlace) {
  const ProductWords mixed = table_words(std::vector<ProductWords>{nats(), {.broker = "server"}});
  EXPECT_EQ(mixed.broker, "server");
  EXPECT_EQ(mixed.partition, "partition");
  const ProductWords rabbit = table_words(std::vector<ProductWords>{{.broker = "node", .partition = "queue"}});
  EXPECT_EQ(rabbit.broker, "broker");
  EXPECT_EQ(rabbit.partition, "queue");
}

}  // namespace nines::analysis::rewording_test
