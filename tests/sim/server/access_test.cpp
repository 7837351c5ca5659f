// The rules for a server that other machines can reach. The other tests of this folder listen on loopback only, and cannot show them.
#include "sim/server/access.hpp"

#include <gtest/gtest.h>

namespace nines::scenarios::serve::access_test {

RequestHead in_container(const std::string& host) {
  return {.method = "POST",
          .path = "/api/start",
          .query = {},
          .host = host,
          .authorization = "Bearer secret",
          .origin = "http://" + host,
          .local_address = "192.0.2.2",
          .is_on_loopback = false};
}

TEST(ServeAccess, BehindAContainersPortEveryAddressIsAcceptedAndNoName) {
  for (const char* host : {"localhost:8080", "127.0.0.1:9990", "192.0.2.2:9990", "198.51.100.7", "[2001:db8::1]:9990"})
    EXPECT_FALSE(rejection_of(in_container(host), "secret")) << host;
  for (const char* host : {"nines.example:9990", "192.0.2.2.example", "cafe", "[nines]", ""})
    EXPECT_TRUE(rejection_of(in_container(host), "secret")) << host;
}

TEST(ServeAccess, BehindAContainersPortTokenAndOriginAreStillChecked) {
  RequestHead head = in_container("198.51.100.7");
  EXPECT_TRUE(rejection_of(head, "secreT"));
  head.origin = "http://198.51.100.8";
  EXPECT_TRUE(rejection_of(head, "secret"));
}

}  // namespace nines::scenarios::serve::access_test
