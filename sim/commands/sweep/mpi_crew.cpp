#include "sim/commands/sweep/mpi_crew.hpp"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <cstring>
#include <deque>
#include <exception>
#include <mutex>
#include <optional>
#include <stdexcept>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include <boost/mpi/communicator.hpp>
#include <boost/mpi/environment.hpp>

#include "sim/parallel/thread_group.hpp"

namespace nines::scenarios {
namespace {

namespace mpi = boost::mpi;
using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

// Open MPI uses a full core while it waits for a message, and another rank may need that core. So no thread waits inside MPI: each rank polls for
// messages at this interval, and rarely if all its threads are busy.
constexpr auto between_looks = 100us;
constexpr auto between_looks_of_the_busy = 2ms;
// The first rank doubles its polling interval up to this limit while no message arrives.
constexpr Clock::duration between_looks_at_most = 1ms;
// How long the end of a sweep waits for running units of other ranks. After that, all ranks are aborted.
constexpr auto patience = 20s;

enum Tag : int { sweep_tag, unit_tag, done_tag, failed_tag, end_tag };

// Sent as raw bytes, because all ranks run the same program on the same type of machine.
struct Task {
  std::uint32_t slot = 0;  // The slot in the first rank. The answer returns it, so that it can be matched with the task.
  Unit unit;
};
struct Answer {
  std::uint32_t slot = 0;
  double seconds = 0;  // The time for processing the unit.
};

template <class Head>
std::string message(const Head& head, std::string_view rest = {}) {
  std::string bytes(sizeof(Head), '\0');
  std::memcpy(bytes.data(), &head, sizeof(Head));
  bytes += rest;
  return bytes;
}
template <class Head>
Head head_of(const std::string& bytes) {
  Head head;
  if (bytes.size() < sizeof(Head)) throw std::runtime_error("a message of MPI is too short");
  std::memcpy(&head, bytes.data(), sizeof(Head));
  return head;
}

void send(const mpi::communicator& world, int to, Tag tag, const std::string& bytes) {
  world.send(to, tag, bytes.data(), static_cast<int>(bytes.size()));
}

struct Received {
  int from = 0;
  int tag = 0;
  std::string bytes;
};
std::optional<Received> look(const mpi::communicator& world) {
  const auto status = world.iprobe(mpi::any_source, mpi::any_tag);
  if (!status) return std::nullopt;
  Received received{status->source(), status->tag(), std::string(static_cast<std::size_t>(status->count<char>().value_or(0)), '\0')};
  world.recv(received.from, received.tag, received.bytes.data(), static_cast<int>(received.bytes.size()));
  return received;
}

// The threads of a rank other than the first. They process tasks and queue the replies; they do not call MPI.
class Workers {
 public:
  using Replies = std::deque<std::pair<Tag, std::string>>;

  Workers(Perform perform, int jobs) : perform_(std::move(perform)), idle_(jobs), threads_(jobs, [this] { work(); }) {}
  Workers(const Workers&) = delete;
  Workers& operator=(const Workers&) = delete;
  ~Workers() {
    const std::lock_guard lock(mutex_);
    stopped_ = true;
    changed_.notify_all();
  }

  void add(const Task& task) {
    const std::lock_guard lock(mutex_);
    tasks_.push_back(task);
    changed_.notify_one();
  }

  // Takes the replies. If there are none, waits for one until it is time to poll for messages again.
  Replies take_replies() {
    std::unique_lock lock(mutex_);
    if (replies_.empty()) finished_.wait_for(lock, idle_ == 0 ? Clock::duration(between_looks_of_the_busy) : Clock::duration(between_looks));
    return std::exchange(replies_, {});
  }

 private:
  void work() {
    std::unique_lock lock(mutex_);
    for (;;) {
      changed_.wait(lock, [&] { return stopped_ || !tasks_.empty(); });
      if (stopped_) return;
      const Task task = tasks_.front();
      tasks_.pop_front();
      --idle_;
      lock.unlock();
      const auto begun = Clock::now();
      std::string payload;
      Tag tag = done_tag;
      try {
        payload = perform_(task.unit);
      } catch (const std::exception&) {
        tag = failed_tag;
      }
      const Answer answer{.slot = task.slot, .seconds = std::chrono::duration<double>(Clock::now() - begun).count()};
      std::string bytes = message(answer, payload);
      lock.lock();
      ++idle_;
      replies_.emplace_back(tag, std::move(bytes));
      finished_.notify_one();
    }
  }

  Perform perform_;
  std::mutex mutex_;
  std::condition_variable changed_;   // Signals a new task, or the end.
  std::condition_variable finished_;  // Signals a new reply.
  std::deque<Task> tasks_;
  Replies replies_;
  int idle_;
  bool stopped_ = false;
  ThreadGroup threads_;  // The last member, because its threads use all others.
};

class MpiRanks final : public Ranks {
 public:
  MpiRanks(int& argc, char**& argv)
      : environment_(std::in_place, argc, argv, mpi::threading::serialized, true), rank_(world_.rank()), count_(world_.size()) {
    if (count_ > 1 && mpi::environment::thread_level() < mpi::threading::serialized)
      throw std::runtime_error("this MPI is built without threads (MPI_THREAD_SERIALIZED)");
  }
  ~MpiRanks() override {
    if (rank() == 0) end();
    // An exception ended serve(), and the first rank would wait forever for its units. The exit code is that of an internal error.
    if (!ended_) mpi::environment::abort(1);
  }

  int rank() const override { return rank_; }
  int count() const override { return count_; }

  void begin(std::string_view identity, int jobs) override {
    for (int rank = 1; rank < count(); ++rank) send(world_, rank, sweep_tag, message(jobs, identity));
    for (int job = 0; job < jobs; ++job)
      for (int rank = 0; rank < count(); ++rank) {
        slots_.push_back({.rank = rank});
        free_.push_back(static_cast<std::uint32_t>(slots_.size() - 1));
      }
    if (count() > 1) postman_ = std::thread([this] { carry(); });
  }

  std::string perform(const Unit& unit, const Perform& here) override {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return !free_.empty(); });
    const std::uint32_t index = free_.front();
    free_.pop_front();
    const auto give_back = [&] {
      free_.push_back(index);
      changed_.notify_all();
    };
    Slot& slot = slots_[index];
    bool good = false;
    std::string payload;
    if (slot.rank != 0) {
      const auto sent = Clock::now();
      slot.state = Slot::State::away;
      slot.unit = unit;
      outbox_.push_back(index);
      post_.notify_one();
      changed_.wait(lock, [&] { return slot.state != Slot::State::away; });
      seconds_away_ += std::chrono::duration<double>(Clock::now() - sent).count() - slot.seconds;
      good = slot.state == Slot::State::done;
      payload = std::move(slot.payload);
    }
    if (!good) {
      lock.unlock();
      try {
        payload = here(unit);
      } catch (...) {
        lock.lock();
        give_back();
        throw;
      }
      lock.lock();
    }
    give_back();
    return payload;
  }

  double seconds_away() const override {
    const std::lock_guard lock(mutex_);
    return seconds_away_;
  }

  void end() override {
    if (ended_) return;
    ended_ = true;
    {
      std::unique_lock lock(mutex_);
      const auto all_back = [&] {
        for (const Slot& slot : slots_)
          if (slot.state == Slot::State::away) return false;
        return true;
      };
      if (!changed_.wait_for(lock, patience, all_back)) mpi::environment::abort(6);  // The exit code of an interrupted sweep.
      stopped_ = true;
    }
    post_.notify_one();
    if (postman_.joinable()) postman_.join();
    for (int rank = 1; rank < count(); ++rank) send(world_, rank, end_tag, {});
    environment_.reset();
  }

  void serve(const std::function<Perform(const std::string& identity)>& open) override {
    std::optional<Workers> workers;
    while (!ended_) {
      const auto received = look(world_);
      if (!received && !workers) {
        std::this_thread::sleep_for(between_looks);
      } else if (!received) {
        for (const auto& [tag, bytes] : workers->take_replies()) send(world_, 0, tag, bytes);
      } else if (received->tag == end_tag) {
        ended_ = true;
      } else if (received->tag == sweep_tag) {
        Perform perform = open(received->bytes.substr(sizeof(int)));
        if (!perform) mpi::environment::abort(8);  // `open` has already printed the reason, for example a different build of nines.
        workers.emplace(std::move(perform), head_of<int>(received->bytes));
      } else {
        workers.value().add(head_of<Task>(received->bytes));
      }
    }
  }

 private:
  // Represents one thread of one rank.
  struct Slot {
    enum class State : std::uint8_t { here, away, done, failed };
    int rank = 0;
    State state = State::here;
    Unit unit{};
    std::string payload{};
    double seconds = 0;
  };

  // Runs on the only thread that exchanges messages with the other ranks while units are being processed.
  void carry() {
    Clock::duration wait = between_looks;
    std::unique_lock lock(mutex_);
    while (!stopped_) {
      while (!outbox_.empty()) {
        const std::uint32_t index = outbox_.front();
        outbox_.pop_front();
        const int to = slots_[index].rank;
        const std::string bytes = message(Task{.slot = index, .unit = slots_[index].unit});
        lock.unlock();
        send(world_, to, unit_tag, bytes);
        lock.lock();
      }
      lock.unlock();
      auto received = look(world_);
      lock.lock();
      if (received) {
        const auto answer = head_of<Answer>(received->bytes);
        Slot& slot = slots_.at(answer.slot);
        slot.seconds = answer.seconds;
        slot.state = received->tag == done_tag ? Slot::State::done : Slot::State::failed;
        slot.payload = received->bytes.substr(sizeof(Answer));
        changed_.notify_all();
        wait = between_looks;
      } else if (outbox_.empty() && !stopped_) {
        post_.wait_for(lock, wait);
        wait = std::min(2 * wait, between_looks_at_most);
      }
    }
  }

  std::optional<mpi::environment> environment_;  // Reset by end().
  mpi::communicator world_;
  int rank_, count_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;  // Signals that a slot has changed.
  std::condition_variable post_;     // Signals that there is a message to send, or that the sweep ends.
  std::vector<Slot> slots_;
  std::deque<std::uint32_t> free_, outbox_;  // Indices into slots_.
  double seconds_away_ = 0;
  bool stopped_ = false, ended_ = false;
  std::thread postman_;
};

}  // namespace

std::unique_ptr<Ranks> join_mpi(int& argc, char**& argv) { return std::make_unique<MpiRanks>(argc, argv); }

}  // namespace nines::scenarios
