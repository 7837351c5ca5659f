# Defines what is installed, and the two Debian packages: `nines` (component cli) and `libnines-dev` (component dev).
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

# The program, its manual pages and its completions. The program prints the pages from the same tables by which it reads its arguments.
set(documents ${PROJECT_BINARY_DIR}/documents)
add_custom_command(
  OUTPUT ${documents}/stamp
  COMMAND ${CMAKE_COMMAND} -D NINES=$<TARGET_FILE:nines> -D OUT=${documents} -P ${PROJECT_SOURCE_DIR}/scenarios/package/documents.cmake
  DEPENDS nines ${PROJECT_SOURCE_DIR}/scenarios/package/documents.cmake
  COMMENT "Printing manual pages and completions"
  VERBATIM)
if(NOT NINES_FUZZ)
  add_custom_target(documents ALL DEPENDS ${documents}/stamp)
endif()
install(TARGETS nines RUNTIME COMPONENT cli)
install(DIRECTORY ${documents}/man/ DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT cli)
install(FILES ${documents}/completions/nines DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions COMPONENT cli)
install(FILES ${documents}/completions/_nines DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions COMPONENT cli)
install(FILES ${documents}/completions/nines.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d COMPONENT cli)
set(doc ${CMAKE_INSTALL_DATADIR}/doc)
install(FILES LICENSE DESTINATION ${doc}/nines RENAME copyright COMPONENT cli)
install(FILES README.md CHANGELOG.md DESTINATION ${doc}/nines COMPONENT cli)
# The pages keep their folders from the source tree, so that links between them work.
install(DIRECTORY scenarios/guide scenarios/ci DESTINATION ${doc}/nines/scenarios COMPONENT cli)
foreach(folder bench models sim sim/engine/cluster sim/sampling analysis tests tests/real/catch_up tests/real/members tests/reference/coverage scenarios/catalog scenarios/library
               models/workload analysis/exact analysis/rare analysis/stats sim/commands/compare scenarios/reader/import sim/run)
  install(FILES ${folder}/README.md DESTINATION ${doc}/nines/${folder} COMPONENT cli)
endforeach()
install(FILES sim/main.cpp DESTINATION ${doc}/nines/sim COMPONENT cli)  # README.md links to it.
install(FILES scenarios/schema/scenario.schema.json DESTINATION ${CMAKE_INSTALL_DATADIR}/nines COMPONENT cli)
install(DIRECTORY scenarios/catalog/census DESTINATION ${doc}/nines/scenarios/catalog COMPONENT cli PATTERN __pycache__ EXCLUDE)
install(DIRECTORY scenarios/library DESTINATION ${doc}/nines COMPONENT cli)

# The Python package, where Debian's python3 finds it, and the notebooks with the files that they read.
install(DIRECTORY analysis/python/nines DESTINATION lib/python3/dist-packages COMPONENT cli PATTERN __pycache__ EXCLUDE)
install(FILES analysis/python/README.md DESTINATION ${doc}/nines/analysis/python COMPONENT cli)
install(DIRECTORY analysis/notebooks DESTINATION ${doc}/nines/analysis COMPONENT cli PATTERN .ipynb_checkpoints EXCLUDE)
install(FILES scenarios/catalog/faults/public-cloud.yaml DESTINATION ${doc}/nines/scenarios/catalog/faults COMPONENT cli)
install(FILES tests/reference/raft_paper/figure16.csv DESTINATION ${doc}/nines/tests/reference/raft_paper COMPONENT cli)
foreach(recording n3_kill n3_kill_b n3_kill_hb50 n3_kill_prevote n5_kill)
  install(FILES tests/reference/etcd/${recording}.csv DESTINATION ${doc}/nines/tests/reference/etcd COMPONENT cli)
endforeach()

# The public headers. A header that is not in the list is internal.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS scenarios/package/headers.txt)
file(STRINGS ${PROJECT_SOURCE_DIR}/scenarios/package/headers.txt headers REGEX "^[^#]")
foreach(header ${headers})
  cmake_path(GET header PARENT_PATH folder)
  install(FILES ${header} DESTINATION include/nines/${folder} COMPONENT dev)
endforeach()

# The libraries, which nines_export() has added to the export set.
set(cmake_files lib/cmake/nines)
install(EXPORT nines NAMESPACE nines:: FILE ninesTargets.cmake DESTINATION ${cmake_files} COMPONENT dev)
configure_package_config_file(scenarios/package/ninesConfig.cmake.in ${PROJECT_BINARY_DIR}/ninesConfig.cmake INSTALL_DESTINATION ${cmake_files})
write_basic_package_version_file(${PROJECT_BINARY_DIR}/ninesConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(FILES ${PROJECT_BINARY_DIR}/ninesConfig.cmake ${PROJECT_BINARY_DIR}/ninesConfigVersion.cmake scenarios/package/hdf5.cmake
              scenarios/package/utf8proc.cmake
        DESTINATION ${cmake_files} COMPONENT dev)
install(CODE "
  if(CMAKE_INSTALL_DO_STRIP)   # CMake itself strips only programs.
    file(GLOB archives \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/lib/nines/*.a\")
    execute_process(COMMAND \"${CMAKE_STRIP}\" --strip-debug \${archives} COMMAND_ERROR_IS_FATAL ANY)
  endif()" COMPONENT dev)
install(FILES LICENSE DESTINATION ${doc}/libnines-dev RENAME copyright COMPONENT dev)
install(FILES tests/consumer/CMakeLists.txt tests/consumer/main.cpp tests/consumer/figures.cpp DESTINATION ${doc}/libnines-dev/examples COMPONENT dev)

if(NOT PROJECT_IS_TOP_LEVEL)
  return()   # The enclosing project makes its own package.
endif()
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME nines)
set(CPACK_PACKAGE_VENDOR "nines developers")
set(CPACK_PACKAGE_CONTACT "nines developers <nines@localhost>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "${PROJECT_DESCRIPTION}")
set(CPACK_RESOURCE_FILE_LICENSE ${PROJECT_SOURCE_DIR}/LICENSE)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_COMPONENTS_ALL cli dev)
set(CPACK_COMPONENTS_GROUPING ONE_PER_GROUP)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_CLI_PACKAGE_NAME nines)
set(CPACK_DEBIAN_CLI_PACKAGE_SECTION science)
set(CPACK_DEBIAN_CLI_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_CLI_PACKAGE_SUGGESTS "python3-matplotlib, python3-netcdf4, python3-pandas, python3-xarray, python3-yaml, jupyter-notebook")
set(CPACK_COMPONENT_CLI_DESCRIPTION
"How many nines does a Raft-replicated cluster have, why not more, and at what
price? nines builds the cluster in memory, lets machines crash, zones fail and
operators err as often as they do, and simulates every election message by
message. This package holds the program, its manual pages and completions,
the Python package and notebooks.")
set(CPACK_DEBIAN_DEV_PACKAGE_NAME libnines-dev)
set(CPACK_DEBIAN_DEV_PACKAGE_SECTION libdevel)
set(CPACK_DEBIAN_DEV_PACKAGE_DEPENDS
    "libboost-dev, libeigen3-dev, libhdf5-dev, libspdlog-dev, libfmt-dev, libyaml-cpp-dev, libpugixml-dev, nlohmann-json3-dev, libexpected-dev, libutf8proc-dev")
set(CPACK_COMPONENT_DEV_DESCRIPTION
"Evaluates, compares and advises designs, and simulates them with failure
sources of one's own, for find_package(nines). This package holds headers,
static libraries and CMake files.")
include(CPack)
