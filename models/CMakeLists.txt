nines_library(models/quorum sim_base)
nines_library(models/topology sim_base Boost::headers)
nines_library(models/cost sim_base)
nines_library(models/raft sim_kernel models_quorum)
nines_library(models/failure sim_kernel models_topology)
nines_library(models/workload sim_kernel models_topology)
nines_library(models/broker models_raft models_topology)
nines_library(models/platform sim_base)
nines_library(models/services models_failure Boost::headers)
nines_library(models/world models_broker models_failure models_services models_workload)

# The time of a simulation is spread over many small functions. More inlining saves a twentieth of it, and changes no result.
target_compile_options(models_raft PRIVATE $<$<CONFIG:Release>:-O3>)
target_compile_options(models_world PRIVATE $<$<CONFIG:Release>:-O3>)
