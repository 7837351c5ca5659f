// A cache for values that are expensive to calculate. Each value is calculated once, even if several threads request it at the same time. When the
// cache is full, the least recently used values are removed.
#pragma once

#include <cstddef>
#include <future>
#include <list>
#include <memory>
#include <mutex>
#include <string>
#include <unordered_map>
#include <utility>

namespace nines::scenarios {

// The key must identify its value completely, so that a result never depends on earlier requests. `Value` needs a function bytes() that returns its
// size.
template <class Value>
class Memo {
 public:
  explicit Memo(std::size_t most_bytes) : most_bytes_(most_bytes) {}

  // `make` must return a std::shared_ptr<const Value>. It runs on the first thread that requests the key, and the other threads wait for it. If it
  // throws an exception, all of them receive that exception.
  template <class Make>
  std::shared_ptr<const Value> get(const std::string& key, const Make& make) {
    std::unique_lock lock(mutex_);
    ++asked_;
    if (const auto known = places_.find(key); known != places_.end()) {
      entries_.splice(entries_.begin(), entries_, known->second);
      const std::shared_future<std::shared_ptr<const Value>> value = known->second->value;
      lock.unlock();
      return value.get();
    }
    ++made_;
    std::promise<std::shared_ptr<const Value>> promise;
    const auto entry = entries_.insert(entries_.begin(), Entry{key, promise.get_future().share(), 0});
    places_.emplace(key, entry);
    lock.unlock();
    try {
      std::shared_ptr<const Value> value = make();
      promise.set_value(value);
      lock.lock();
      entry->bytes = value->bytes() + 2 * key.size();
      bytes_ += entry->bytes;
      make_room();
      return value;
    } catch (...) {
      promise.set_exception(std::current_exception());
      if (!lock.owns_lock()) lock.lock();
      places_.erase(key);
      entries_.erase(entry);
      throw;
    }
  }

  // Null if nobody has requested the key, or its value has been removed.
  std::shared_ptr<const Value> find(const std::string& key) const {
    std::unique_lock lock(mutex_);
    const auto known = places_.find(key);
    if (known == places_.end()) return nullptr;
    const std::shared_future<std::shared_ptr<const Value>> value = known->second->value;
    lock.unlock();
    return value.get();
  }

  std::size_t asked() const {
    const std::lock_guard lock(mutex_);
    return asked_;
  }
  std::size_t made() const {
    const std::lock_guard lock(mutex_);
    return made_;
  }

 private:
  struct Entry {
    std::string key;
    std::shared_future<std::shared_ptr<const Value>> value;
    std::size_t bytes;  // 0 while the value is being calculated. Such an entry cannot be removed.
  };

  void make_room() {
    for (auto last = entries_.end(); bytes_ > most_bytes_ && last != entries_.begin();) {
      --last;
      if (last->bytes == 0) continue;
      bytes_ -= last->bytes;
      places_.erase(last->key);
      last = entries_.erase(last);
    }
  }

  const std::size_t most_bytes_;
  mutable std::mutex mutex_;
  std::list<Entry> entries_;  // The most recently used entry comes first.
  std::unordered_map<std::string, typename std::list<Entry>::iterator> places_;
  std::size_t bytes_ = 0, asked_ = 0, made_ = 0;
};

}  // namespace nines::scenarios
