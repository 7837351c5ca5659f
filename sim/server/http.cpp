// The only file with Boost.Beast. It feeds Beast's parser itself, because Beast's streams would take twice as long to compile.
#include "sim/server/http.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

// Boost 1.74 would use std::result_of, which C++20 has removed and libc++ lacks.
#define BOOST_ASIO_HAS_STD_INVOKE_RESULT 1
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/posix/basic_stream_descriptor.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include "analysis/report/words.hpp"
#include "sim/server/access.hpp"

namespace nines::scenarios::serve {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using Executor = asio::io_context::executor_type;
using Socket = asio::basic_stream_socket<asio::ip::tcp, Executor>;
using Acceptor = asio::basic_socket_acceptor<asio::ip::tcp, Executor>;
using ErrorCode = boost::system::error_code;
using Clock = std::chrono::steady_clock;

constexpr std::string_view api_prefix = "/api/";

std::string url_host(const asio::ip::address& address) { return address.is_v6() ? '[' + address.to_string() + ']' : address.to_string(); }

class Connection : public std::enable_shared_from_this<Connection> {
 public:
  // In their order. A connection is `leaving` once its whole response is known.
  enum class Phase : std::uint8_t { head, body, queued, working, leaving, closed };

  Connection(Socket socket, const ServerOptions& options, const std::string& token)
      : socket_(std::move(socket)), pipe_(socket_.get_executor()), options_(options), token_(token) {
    parser_.header_limit(most_head_bytes);
    parser_.body_limit(most_body_bytes);
  }

  Phase phase() const { return phase_; }

  // Reads until the connection ends. That also shows when the client cancels, and keeps unread bytes from resetting the connection.
  void read() { socket_.async_read_some(asio::buffer(received_), then(&Connection::on_read)); }

  void start_work() {
    const std::string body = std::move(parser_.get().body());
    const int output = worker_.emplace([&](Reply& reply) { options_.work(name_, body, reply); }, options_.threads).output();
    if (output < 0) return reject({Status::unavailable, "The system refuses to start another process."});
    phase_ = Phase::working;
    pipe_.assign(output);
    read_worker();
  }

  void check_time(Clock::time_point now) {
    if (now > client_deadline_) return close();
    if (now < work_deadline_) return;
    if (phase_ == Phase::queued) reject({Status::unavailable, "The server is busy with other requests. Try again later."});
    if (phase_ != Phase::working) return;
    worker_->kill();
    if (now > work_deadline_ + client_time) close();  // The client reads too slowly.
  }

  void close() {
    phase_ = Phase::closed;
    worker_.reset();
    ErrorCode ignored;
    pipe_.close(ignored);
    socket_.close(ignored);
  }

 private:
  // All operations have this type of handler, so that Asio's templates are compiled once.
  struct Handler {
    std::shared_ptr<Connection> self;
    void (Connection::*step)(ErrorCode, std::size_t);
    void operator()(ErrorCode error, std::size_t size) const {
      if (self->phase_ != Phase::closed) ((*self).*step)(error, size);
    }
  };
  Handler then(void (Connection::*step)(ErrorCode, std::size_t)) { return {shared_from_this(), step}; }

  void on_read(ErrorCode error, std::size_t size) {
    if (error) return close();
    if (phase_ <= Phase::body) unparsed_.append(received_.data(), size);
    while (phase_ <= Phase::body && !unparsed_.empty() && parse()) continue;
    read();
  }

  // Returns false if it needs more bytes.
  bool parse() {
    ErrorCode error;
    unparsed_.erase(0, parser_.put(asio::const_buffer(unparsed_.data(), unparsed_.size()), error));
    if (error == http::error::need_more && unparsed_.size() <= most_head_bytes) return false;
    if (error == http::error::body_limit)
      reject({Status::too_large, "The request is larger than " + analysis::size_said(most_body_bytes) + '.'});
    else if (error)
      reject({Status::bad_request, "This is not an HTTP request, or its header is too large."});
    else if (phase_ == Phase::head && parser_.is_header_done())
      route();
    if (phase_ == Phase::body && parser_.is_done()) {
      phase_ = Phase::queued;
      client_deadline_ = Clock::time_point::max();
      work_deadline_ = Clock::now() + options_.work_time;
    }
    return true;
  }

  RequestHead head() const {
    const auto& request = parser_.get();
    const auto text = [](boost::beast::string_view view) { return std::string(view.data(), view.size()); };
    // A field that occurs twice counts as empty, which no check accepts.
    const auto field = [&](http::field name) { return request.count(name) == 1 ? text(request[name]) : std::string(); };
    const std::string target = text(request.target());
    const std::size_t mark = std::min(target.find('?'), target.size());
    ErrorCode ignored;
    const asio::ip::address local = socket_.local_endpoint(ignored).address();
    return {.method = text(request.method_string()),
            .path = target.substr(0, mark),
            .query = target.substr(std::min(mark + 1, target.size())),
            .host = field(http::field::host),
            .authorization = field(http::field::authorization),
            .origin = request.count(http::field::origin) > 0 ? std::optional(field(http::field::origin)) : std::nullopt,
            .local_address = url_host(local),
            .is_on_loopback = local.is_loopback()};
  }

  // The body is read only if the head is accepted.
  void route() {
    const RequestHead request = head();
    if (const auto rejection = rejection_of(request, token_)) return reject(*rejection);
    if (request.method == "GET" && request.path == "/") return leave(page_response());
    if (request.method != "POST" || !request.path.starts_with(api_prefix)) return reject({Status::not_found, "There is no such page."});
    name_ = request.path.substr(api_prefix.size());
    phase_ = Phase::body;
  }

  // The worker's output is read only as fast as the client takes it.
  void read_worker() {
    unsent_.resize(64 << 10);
    pipe_.async_read_some(asio::buffer(unsent_), then(&Connection::on_output));
  }

  void on_output(ErrorCode error, std::size_t size) {
    if (!error) {
      has_answered_ = true;
      unsent_.resize(size);
      return write();
    }
    if (worker_->end()) return leave({});
    const Rejection why =
        Clock::now() >= work_deadline_
            ? Rejection{Status::unavailable, "The work was stopped after " +
                                                 analysis::exact_time_said(std::chrono::duration<double>(options_.work_time).count()) +
                                                 ". Use the command line for this design, or start nines serve with a longer --max-time."}
            : Rejection{Status::internal_error, "The work ended unexpectedly. It may need more than " + analysis::size_said(most_worker_bytes) +
                                                    " of memory. Use the command line."};
    leave(has_answered_ ? '\n' + error_line(why.why) : response_to(why));
  }

  void reject(const Rejection& rejection) { leave(response_to(rejection)); }

  void leave(std::string rest) {
    phase_ = Phase::leaving;
    unsent_ = std::move(rest);
    write();
  }

  void write() {
    client_deadline_ = Clock::now() + client_time;
    socket_.async_write_some(asio::const_buffer(unsent_.data(), unsent_.size()), then(&Connection::on_written));
  }

  void on_written(ErrorCode error, std::size_t size) {
    if (error) return close();
    unsent_.erase(0, size);
    if (!unsent_.empty()) return write();
    if (phase_ == Phase::leaving) {
      socket_.shutdown(Socket::shutdown_send, error);
      return;
    }
    client_deadline_ = Clock::time_point::max();
    read_worker();
  }

  Socket socket_;
  asio::posix::basic_stream_descriptor<Executor> pipe_;
  const ServerOptions& options_;
  const std::string& token_;
  Phase phase_ = Phase::head;
  Clock::time_point client_deadline_ = Clock::now() + client_time, work_deadline_ = Clock::time_point::max();
  std::array<char, 16 << 10> received_{};
  std::string unparsed_, name_, unsent_;
  http::request_parser<http::string_body> parser_;
  std::optional<Worker> worker_;
  bool has_answered_ = false;  // A part of the worker's response is sent.
};

class Server {
 public:
  Server(const ServerOptions& options, std::string token) : options_(options), token_(std::move(token)) {}

  ErrorCode listen(const asio::ip::tcp::endpoint& at) {
    ErrorCode error;
    acceptor_.close(error);
    acceptor_.open(at.protocol(), error);
    if (!error) acceptor_.set_option(Acceptor::reuse_address(true), error);
    if (!error) acceptor_.bind(at, error);
    if (!error) acceptor_.listen(Acceptor::max_listen_connections, error);
    return error;
  }

  void run() {
    const asio::ip::tcp::endpoint at = acceptor_.local_endpoint();
    const std::string host = !at.address().is_unspecified() ? url_host(at.address()) : at.address().is_v6() ? "[::1]" : "127.0.0.1";
    options_.on_listening("http://" + host + ':' + std::to_string(at.port()) + "/?token=" + token_, at.address().is_loopback());
    while (!options_.should_stop()) {
      if (!is_accepting_ && Clock::now() >= accept_from_) accept();
      events_.run_one_for(std::chrono::milliseconds(100));
      tend_connections();
    }
    for (const auto& connection : connections_) connection->close();
  }

 private:
  using Phase = Connection::Phase;

  void accept() {
    is_accepting_ = true;
    acceptor_.async_accept(next_, [this](ErrorCode error) {
      is_accepting_ = false;
      if (error)  // Descriptors may have run out.
        accept_from_ = Clock::now() + std::chrono::milliseconds(100);
      else
        admit(std::move(next_));
    });
  }

  // If all places are taken, the oldest connection without an accepted request gives way. So clients without the token cannot lock out others.
  void admit(Socket socket) {
    if (connections_.size() >= most_connections) {
      const auto is_idle = [](const auto& one) { return one->phase() == Phase::head || one->phase() == Phase::leaving; };
      const auto idle = std::find_if(connections_.begin(), connections_.end(), is_idle);
      if (idle == connections_.end()) return;
      (*idle)->close();
    }
    ErrorCode ignored;
    socket.set_option(asio::ip::tcp::no_delay(true), ignored);
    connections_.emplace_back(std::make_shared<Connection>(std::move(socket), options_, token_))->read();
  }

  // Ends what is late, and starts the oldest requests that wait for a worker.
  void tend_connections() {
    const Clock::time_point now = Clock::now();
    std::size_t working = 0;
    for (const auto& connection : connections_) {
      connection->check_time(now);
      if (connection->phase() == Phase::working) ++working;
    }
    std::erase_if(connections_, [](const auto& one) { return one->phase() == Phase::closed; });
    for (const auto& connection : connections_)
      if (connection->phase() == Phase::queued && working++ < most_workers) connection->start_work();
  }

  const ServerOptions& options_;
  const std::string token_;
  asio::io_context events_{1};
  asio::executor_work_guard<Executor> keeps_waiting_{events_.get_executor()};
  Acceptor acceptor_{events_.get_executor()};
  Socket next_{events_.get_executor()};
  bool is_accepting_ = false;
  Clock::time_point accept_from_{};
  std::vector<std::shared_ptr<Connection>> connections_;  // The oldest first.
};

}  // namespace

Result<void> run_server(const ServerOptions& options) {
  auto token = new_token();
  if (!token) return fail(token.error());
  ErrorCode error;
  const asio::ip::address address = asio::ip::make_address(options.address, error);
  if (error) return fail(Place{}, "cannot listen on " + options.address + ": it is not an IP address");
  Server server(options, std::move(*token));
  error = server.listen({address, options.port.value_or(usual_port)});
  if (error && !options.port) error = server.listen({address, 0});
  if (error)
    return fail(Place{}, "cannot listen on " + url_host(address) + (options.port ? ':' + std::to_string(*options.port) : "") + ": " + error.message());
  server.run();
  return {};
}

}  // namespace nines::scenarios::serve
