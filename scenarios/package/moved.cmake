# Headers that were in another folder in an earlier release. Programs still include them by the old path. So a header is installed there that includes
# the new one, and the target of the old folder links to the target of the new folder. tests/consumer checks the documented
# paths.
set(moved ${PROJECT_BINARY_DIR}/moved)
file(REMOVE_RECURSE ${moved})

# nines_moved(FROM TO NAME...): the headers NAME.hpp were in the folder FROM and are now in TO.
function(nines_moved from to)
  # The first two parts of a path name its library.
  string(REGEX REPLACE "^([a-z]+)/([a-z]+).*" "\\1_\\2" old ${from})
  string(REGEX REPLACE "^([a-z]+)/([a-z]+).*" "\\1_\\2" new ${to})
  if(NOT old STREQUAL new)
    target_link_libraries(${old} INTERFACE ${new})   # Static libraries may depend on each other.
  endif()
  foreach(name ${ARGN})
    set(text "#pragma once\n#include \"${to}/${name}.hpp\"\n")
    if(from STREQUAL scenarios/schema AND NOT old STREQUAL new)
      string(APPEND text "#include \"scenarios/schema/scenario.hpp\"\n")   # Most headers of this folder included it, so programs may rely on that.
    endif()
    file(WRITE ${moved}/${from}/${name}.hpp ${text})
  endforeach()
endfunction()

nines_moved(scenarios/run scenarios/explain against explain explain_load explain_structure)
nines_moved(scenarios/run scenarios/incident incident incident_changes incident_facts incident_people incident_picture incident_report)
nines_moved(scenarios/run scenarios/compare changes compare difference gate side storms worth)
nines_moved(scenarios/run scenarios/import/fit fit)
nines_moved(scenarios/sweep scenarios/parallel in_order)
nines_moved(scenarios/schema scenarios/text csv decode measure node quantity)
nines_moved(scenarios/schema scenarios/catalog/reader catalog_document chart cited flow_document mode_document prices_document profile_document
            service_document services_document)
nines_moved(models/world models/world/procedures operators restorers)
nines_moved(scenarios/catalog scenarios/catalog/reader catalog_document catalog_tables catalogs chart cited clouds flow_document mode_document
            prices_document profile_document round_trip service_document services services_document)
nines_moved(scenarios/catalog/detail scenarios/catalog/reader/detail footprint_document start_document)
nines_moved(scenarios/import scenarios/import/fit fit)
nines_moved(scenarios/import scenarios/import/helm chart_keys chart_values chart_version components helm helm_components resources)
nines_moved(scenarios/import scenarios/import/kubernetes cloud kubectl lists scheduling)
nines_moved(scenarios/import scenarios/import/settings broker_settings cluster_settings)
nines_moved(scenarios/run scenarios/run/bill bill_metrics bill_of bill_sheets cost_answer meant)
nines_moved(scenarios/run scenarios/run/figures expect load_answer people site_loss subject)
nines_moved(scenarios/run scenarios/run/source resources)
nines_moved(scenarios/run scenarios/run/translate deployment_of memo services_of translate unrest)
nines_moved(scenarios/run/detail scenarios/run/figures/detail ranking)
nines_moved(scenarios/schema scenarios/schema/documents calibrate_document costs_document document faults_document format_introductions format_page
            incident_document sweep_document trace_document)
nines_moved(scenarios/schema scenarios/schema/logs incidents log_times)
nines_moved(scenarios/schema scenarios/schema/resolve resolve)

if(NOT PROJECT_IS_TOP_LEVEL)
  target_include_directories(sim_base INTERFACE $<BUILD_INTERFACE:${moved}>)   # Every library links to it.
endif()
if(NINES_INSTALL)
  install(DIRECTORY ${moved}/ DESTINATION include/nines COMPONENT dev)
endif()
