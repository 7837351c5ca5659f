#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "analysis/stats/text.hpp"
#include "sim/cli/batch/batch_files.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/option_value.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/sweep/sweep_files.hpp"
#include "sim/cli/sweep/sweep_setup.hpp"

namespace nines::scenarios {
namespace {

using Words = std::vector<std::string>;

void append_answer_paths(Words& words, const Arguments& arguments) {
  for (const std::string& path : arguments.answer_paths) words.insert(words.end(), {"-o", path});
}

// The command of a shard. It always has --resume, so that a shard that is started again continues from its journal.
Words sweep_words(const Arguments& arguments) {
  Arguments sweep = arguments;
  sweep.command = is_batch(arguments) ? Command::run : Command::sweep;
  for (std::string& operand : sweep.operands)
    if (operand.starts_with('-')) operand.insert(0, "./");  // It would be taken for an option.
  Words words = sweep.canonical_words();
  append_answer_paths(words, arguments);
  words.emplace_back("--resume");
  if (arguments.max_time) words.insert(words.end(), {"--max-time", seconds_text(*arguments.max_time)});
  if (arguments.quiet) words.emplace_back("--quiet");
  return words;
}

std::string submitted(const Arguments& arguments) {
  Words words = arguments.canonical_words();
  append_answer_paths(words, arguments);
  words.insert(words.end(), {"--engine", Enum<Engine>::word(*arguments.submit.engine), "--shards", std::to_string(arguments.submit.shards)});
  if (!arguments.submit.image.empty()) words.insert(words.end(), {"--image", arguments.submit.image});
  if (!arguments.submit.storage_class.empty()) words.insert(words.end(), {"--storage-class", arguments.submit.storage_class});
  return shell_line(words);
}

// The name of the jobs, with characters that Kubernetes allows (RFC 1123). It is short enough for the suffixes that Kubernetes appends.
std::string name_of(const Arguments& arguments) {
  std::string name = "nines-";
  for (const char c : std::filesystem::path(arguments.answer_paths.front()).stem().string()) {
    const bool letter = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
    if (letter)
      name += c;
    else if (c >= 'A' && c <= 'Z')
      name += static_cast<char>(c - 'A' + 'a');
    else if (name.back() != '-')
      name += '-';
  }
  name.resize(std::min<std::size_t>(name.size(), 40));
  while (name.back() == '-') name.pop_back();
  return name;
}

// By default, Slurm refuses array indices above 1,000 (MaxArraySize) and more than 10,000 jobs and tasks in all (MaxJobCount); see slurm.conf(5).
// Several arrays would hit the second limit, so a task works on several shards instead.
constexpr std::uint32_t most_slurm_tasks = 1000;

// The commands of a task of the array.
std::string slurm_task(const Arguments& arguments) {
  const std::string shards = std::to_string(arguments.submit.shards);
  const std::string sweep = shell_line(sweep_words(arguments)) + " --jobs \"${SLURM_CPUS_PER_TASK:-1}\"";
  if (arguments.submit.shards <= most_slurm_tasks)
    return "export NINES_SHARDS=" + shards + "   # Needed to submit a single task again: sbatch --array=3.\nexec " + sweep + "\n";
  const std::string step = std::to_string(most_slurm_tasks);
  std::string out;
  out += "# Slurm limits the size of an array, so each task works on several of the " + shards + " shards, one after the other.\n";
  out += "shard=$((SLURM_ARRAY_TASK_ID + 1))\n";
  out += "while [ $shard -le " + shards + " ]; do\n";
  out += "  " + sweep + " --shard $shard/" + shards + " || exit\n";
  out += "  shard=$((shard + " + step + "))\n";
  out += "done\n";
  return out;
}

std::string slurm_script(const Arguments& arguments) {
  const std::string name = name_of(arguments);
  const std::uint32_t tasks = std::min(arguments.submit.shards, most_slurm_tasks);
  const std::string jobs = std::to_string(std::max(1, arguments.jobs));
  std::string out;
  out += "#!/bin/sh\n";
  out += "# Printed by: " + submitted(arguments) + "\n";
  out += "# Run it with sh, in a folder that all nodes share. It submits " + std::to_string(tasks) + " tasks, and a job that merges their results.\n";
  out += "# If your cluster needs --partition, --account or --time, set SBATCH_PARTITION, SBATCH_ACCOUNT or SBATCH_TIMELIMIT.\n";
  out += "# After the loss of a node, Slurm starts the task again, and it continues from its journal. Failed tasks are not started again:\n";
  out += "# exit code 3 means that the scenario is invalid, 6 that the time was up. To continue them, run this script again.\n";
  out += "# Slurm writes the messages of each task to slurm-JOB_TASK.out in this folder, and the result to slurm-JOB.out.\n";
  out += "set -eu\n";
  out += "tasks=$(sbatch --parsable --job-name=" + name + " --array=0-" + std::to_string(tasks - 1) +
         " --requeue --open-mode=append --ntasks=1 --cpus-per-task=" + jobs + " <<'TASK'\n";
  out += "#!/bin/sh\n";
  out += slurm_task(arguments);
  out += "TASK\n";
  out += ")\n";
  out +=
      "merge=$(sbatch --parsable --job-name=" + name + "-merge --dependency=\"afterok:${tasks%%;*}\" --kill-on-invalid-dep=yes --ntasks=1 <<'MERGE'\n";
  out += "#!/bin/sh\n";
  out += "exec " + shell_line(merge_words(arguments, arguments.answer_paths.front())) + " --jobs 1\n";
  out += "MERGE\n";
  out += ")\n";
  out += "echo \"$tasks $merge\"\n";
  return out;
}

// Quotes a text for YAML. Every JSON string is also a YAML string.
std::string yaml(const std::string& text) { return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace); }

std::string yaml(const Words& words) {
  std::string list;
  for (const std::string& word : words) list += (list.empty() ? "[" : ", ") + yaml(word);
  return list + ']';
}

// The `template:` of a job. The job of the shards and the job that merges them use it.
std::string pod(const Arguments& arguments, const Words& command, const std::string& jobs, const std::string& variables) {
  Words words = command;
  words.insert(words.end(), {"--jobs", jobs});
  const std::string label = "{nines/sweep: " + name_of(arguments) + "}";
  std::string out;
  out += "  template:\n";
  out += "    metadata: {labels: " + label + "}\n";
  out += "    spec:\n";
  if (arguments.submit.storage_class.empty()) {
    out += "      affinity:\n";
    out += "        podAffinity:\n";
    out += "          requiredDuringSchedulingIgnoredDuringExecution:\n";
    out += "            - {labelSelector: {matchLabels: " + label + "}, topologyKey: kubernetes.io/hostname}\n";
  }
  out += "      restartPolicy: Never\n";
  // These two contexts meet the level `restricted` of kubernetes.io/docs/concepts/security/pod-security-standards.
  out += "      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}\n";
  out += "      containers:\n";
  out += "        - name: nines\n";
  out += "          image: " + yaml(arguments.submit.image) + "\n";
  out += "          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}\n";
  out += "          workingDir: /work\n";
  out += "          command: " + yaml(words) + "\n";
  out += variables;
  out += "          resources: {requests: {cpu: \"" + jobs + "\"}}\n";
  out += "          volumeMounts: [{name: work, mountPath: /work}]\n";
  out += "      volumes: [{name: work, persistentVolumeClaim: {claimName: " + name_of(arguments) + "}}]\n";
  return out;
}

// The default storage classes of the large clouds are disks that only one node can mount. EBS refuses a claim for ReadWriteMany.
std::string volume_claim(const Arguments& arguments) {
  const std::string& storage_class = arguments.submit.storage_class;
  std::string out;
  if (storage_class.empty()) {
    out += "# The volume has the default storage class, which is usually a disk for one node. All pods therefore run on one node.\n";
    out += "# For several nodes, add --storage-class NAME: a class of shared file systems such as EFS, Filestore, Azure Files or NFS.\n";
  }
  out += "apiVersion: v1\n";
  out += "kind: PersistentVolumeClaim\n";
  out += "metadata: {name: " + name_of(arguments) + "}\n";
  out += "spec:\n";
  out +=
      storage_class.empty() ? "  accessModes: [ReadWriteOnce]\n" : "  accessModes: [ReadWriteMany]\n  storageClassName: " + yaml(storage_class) + "\n";
  out += "  resources: {requests: {storage: 10Gi}}\n";
  return out;
}

std::string kubernetes_manifest(const Arguments& arguments) {
  const std::string name = name_of(arguments), shards = std::to_string(arguments.submit.shards);
  std::string out;
  out += "# Printed by: " + submitted(arguments) + "\n";
  out += "#\n";
  out += "#   kubectl apply -f THIS\n";
  // `kubectl wait` can wait for one condition only: for Complete it never ends if a shard fails.
  out +=
      "#   until state=$(kubectl get job/" + name + " -o jsonpath='{.status.conditions[*].type}' | grep -owE 'Complete|Failed'); do sleep 10; done\n";
  out += "#   [ $state = Complete ] && kubectl patch job/" + name + "-merge --type=merge --patch '{\"spec\": {\"suspend\": false}}'\n";
  out += "#\n";
  out += "# If the state is Failed, 'kubectl logs -l nines/sweep=" + name + " --prefix --tail=-1' says why.\n";
  out += "# Correct the cause and replace both jobs, because the template of a job cannot change. Finished work is kept in the volume.\n";
  out += "#\n";
  out += "#   kubectl delete job/" + name + " job/" + name + "-merge && kubectl apply -f THIS\n";
  out += "#\n";
  out += "# Needs Kubernetes 1.33, in which backoffLimitPerIndex and the action FailIndex are stable. All pods mount the volume as /work.\n";
  out += "# It must contain all files of the sweep, and the scenario unless it is built into nines. The user 65532 must be able to write to it.\n";
  out += volume_claim(arguments);
  out += "---\n";
  out += "apiVersion: batch/v1\n";
  out += "kind: Job\n";
  out += "metadata: {name: " + name + "}\n";
  out += "spec:\n";
  out += "  completionMode: Indexed\n";
  out += "  completions: " + shards + "\n";
  out += "  parallelism: " + shards + "\n";
  out += "  backoffLimitPerIndex: 6\n";
  out += "  podFailurePolicy:\n";
  out += "    rules:\n";
  out += "      # An evicted pod is started again and continues from its journal.\n";
  out += "      - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}\n";
  out += "      # The command line (2) or the scenario (3) is wrong, so a retry does not help.\n";
  out += "      - {action: FailIndex, onExitCodes: {containerName: nines, operator: In, values: [2, 3]}}\n";
  out += pod(arguments, sweep_words(arguments), std::to_string(std::max(1, arguments.jobs)),
             "          env: [{name: NINES_SHARDS, value: \"" + shards + "\"}]   # Kubernetes sets JOB_COMPLETION_INDEX.\n");
  out += "---\n";
  out += "# Suspended until the patch above, since a job cannot depend on another one.\n";
  out += "apiVersion: batch/v1\n";
  out += "kind: Job\n";
  out += "metadata: {name: " + name + "-merge}\n";
  out += "spec:\n";
  out += "  suspend: true\n";
  out += "  backoffLimit: 0   # An exit code such as 4, an expectation failed, is a result and needs no retry.\n";
  out += pod(arguments, merge_words(arguments, arguments.answer_paths.front()), "1", "");
  return out;
}

bool lies_in_the_volume(const std::string& path) {
  return !path.starts_with('/') && path != ".." && !path.starts_with("../") && path.find("/../") == std::string::npos;
}

// The errors of one invalid point, or none. Of a large sweep, a sample of the selected points is checked.
Errors find_invalid_point(const Points& points) {
  constexpr std::uint64_t most_checked = 10'000, most_visited = 1'000'000;
  // The multiples of a prime that exceeds the number of points visit each point once, in a scattered order.
  constexpr std::uint64_t step = 2'654'435'761;
  static_assert(step > Space::most_points);
  const std::uint64_t all = points.space().points();
  std::uint64_t checked = 0;
  try {
    for (std::uint64_t i = 0; i < std::min(all, most_visited) && checked < most_checked; ++i)
      if (points.at(i * step % all) != nullptr) ++checked;
  } catch (const InvalidPoint& invalid) {
    return invalid.errors;
  }
  return {};
}

// Both functions report errors now, instead of later in every shard. A batch runs in spite of some bad files, but not without a good one.
std::optional<Exit> refuse_batch(const Arguments& arguments) {
  const BatchFiles all = read_batch_files(arguments);
  const bool has_good_file = std::ranges::any_of(all.files, [](const BatchFile& file) { return file.errors.empty(); });
  return has_good_file ? std::nullopt : std::optional(all.files.front().exit);
}

std::optional<Exit> refuse_sweep(const Arguments& arguments) {
  const auto setup = set_up_sweep(arguments);
  if (!setup) return setup.error();
  if (setup->method == Sweep::Method::adaptive) {
    log_error("an adaptive sweep cannot be split into shards: use --method simulate or exact, or run it with threads or mpirun");
    return Exit::usage;
  }
  if (const auto refused = refuse_axis_names(arguments, *setup)) return *refused;
  if (const Errors errors = find_invalid_point(*setup->points); !errors.empty()) return refuse_points(arguments, *setup, errors);
  return std::nullopt;
}

}  // namespace

Exit submit(const Arguments& arguments) {
  if (const auto refused = is_batch(arguments) ? refuse_batch(arguments) : refuse_sweep(arguments)) return *refused;
  if (arguments.submit.engine == Engine::slurm) return print(slurm_script(arguments));
  std::vector<std::string> paths = arguments.answer_paths;
  paths.insert(paths.begin(), arguments.operands.begin(), arguments.operands.end());
  for (const std::string& path : paths) {
    if (lies_in_the_volume(path)) continue;
    log_error("'" + path + "' is not in the volume that the pods mount: use a path relative to this volume");
    return Exit::usage;
  }
  if (!arguments.quiet && arguments.submit.storage_class.empty())
    log_plain("All pods will run on one node. For several nodes, name a class of shared file systems with --storage-class.\n");
  return print(kubernetes_manifest(arguments));
}

}  // namespace nines::scenarios
