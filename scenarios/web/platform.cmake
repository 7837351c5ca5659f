# The compiler's options and the libraries for WebAssembly. It defines the targets that find_package() defines on other platforms.
set(NINES_WEB_SOURCES "" CACHE PATH "A folder with the sources of yaml-cpp and pugixml; scenarios/package/page.sh fills it")
set(debian /usr/include)

# MEMORY64=2 compiles with 64-bit size_t and long, as on Linux, and then converts the program for the 32-bit memory that all browsers have.
add_compile_options(-sMEMORY64=2 -fwasm-exceptions)
add_link_options(-sMEMORY64=2 -fwasm-exceptions -sALLOW_MEMORY_GROWTH -sSTACK_SIZE=8MB)
add_compile_definitions(
  BOOST_NO_CXX98_FUNCTION_BASE            # libc++ has no std::unary_function.
  BOOST_HAS_PTHREADS BOOST_HAS_UNISTD_H   # Asio compiles only with these. No thread is ever started.
  BOOST_MATH_PROMOTE_DOUBLE_POLICY=false  # long double is emulated, and very slow.
  FMT_HEADER_ONLY SPDLOG_FMT_EXTERNAL
  R123_USE_GNU_UINT128=1)

# Debian's header libraries are offered through links, because their folder also has the headers of glibc.
set(headers ${PROJECT_BINARY_DIR}/include)
file(MAKE_DIRECTORY ${headers})
foreach(folder boost eigen3/Eigen eigen3/unsupported fmt nlohmann spdlog tl)
  cmake_path(GET folder FILENAME name)
  file(CREATE_LINK ${debian}/${folder} ${headers}/${name} SYMBOLIC)
endforeach()
include_directories(SYSTEM ${headers})
foreach(target Boost::headers Eigen3::Eigen Threads::Threads fmt::fmt nines::hdf5 nlohmann_json::nlohmann_json spdlog::spdlog tl::expected)
  add_library(${target} INTERFACE IMPORTED)
endforeach()

# Random123 refuses processors that it does not know, so a copy gets one more.
set(RANDOM123_INCLUDE_DIR ${headers})
file(COPY ${debian}/Random123 DESTINATION ${headers} PATTERN gccfeatures.h EXCLUDE)
file(READ ${debian}/Random123/features/gccfeatures.h features)
string(REPLACE "#if !defined(__x86_64__)" "#if !defined(__wasm__) && !defined(__x86_64__)" features "${features}")
file(CONFIGURE OUTPUT ${headers}/Random123/features/gccfeatures.h CONTENT "${features}" @ONLY)

file(GLOB yaml_sources ${NINES_WEB_SOURCES}/yaml-cpp/src/*.cpp)
add_library(yaml-cpp STATIC ${yaml_sources})
target_include_directories(yaml-cpp SYSTEM PUBLIC ${NINES_WEB_SOURCES}/yaml-cpp/include)
add_library(pugixml STATIC ${NINES_WEB_SOURCES}/pugixml/src/pugixml.cpp)
target_include_directories(pugixml SYSTEM PUBLIC ${NINES_WEB_SOURCES}/pugixml/src)
add_library(pugixml::pugixml ALIAS pugixml)

# The files that call HDF5. If the workbench could reach one of their functions, linking would fail.
file(GLOB nines_unavailable_sources ${PROJECT_SOURCE_DIR}/analysis/export/hdf5_*.cpp ${PROJECT_SOURCE_DIR}/analysis/export/guarded_reading.cpp)
