# The compiler's options and the libraries for WebAssembly. It defines the targets that find_package() defines on other platforms.
set(NINES_WEB_SOURCES "" CACHE PATH "A folder with the sources of yaml-cpp, pugixml and utf8proc; scenarios/package/page.sh fills it")

# MEMORY64=2 compiles with 64-bit size_t and long, as on Linux, and then converts the program for the 32-bit memory that all browsers have.
add_compile_options(-sMEMORY64=2 -fwasm-exceptions)
add_link_options(-sMEMORY64=2 -fwasm-exceptions -sALLOW_MEMORY_GROWTH -sSTACK_SIZE=8MB)
add_compile_definitions(
  BOOST_NO_CXX98_FUNCTION_BASE            # libc++ has no std::unary_function.
  BOOST_HAS_PTHREADS BOOST_HAS_UNISTD_H   # Asio compiles only with these. No thread is ever started.
  BOOST_MATH_PROMOTE_DOUBLE_POLICY=false  # long double is emulated, and very slow.
  R123_USE_GNU_UINT128=1)

include(${PROJECT_SOURCE_DIR}/scenarios/package/debian_headers.cmake)
set(headers ${PROJECT_BINARY_DIR}/include)
nines_debian_headers(${headers})
add_library(Threads::Threads INTERFACE IMPORTED)
add_library(nines::hdf5 INTERFACE IMPORTED)

# Random123 refuses processors that it does not know, so a copy gets one more.
set(RANDOM123_INCLUDE_DIR ${headers})
file(COPY /usr/include/Random123 DESTINATION ${headers} PATTERN gccfeatures.h EXCLUDE)
file(READ /usr/include/Random123/features/gccfeatures.h features)
string(REPLACE "#if !defined(__x86_64__)" "#if !defined(__wasm__) && !defined(__x86_64__)" features "${features}")
file(CONFIGURE OUTPUT ${headers}/Random123/features/gccfeatures.h CONTENT "${features}" @ONLY)

file(GLOB yaml_sources ${NINES_WEB_SOURCES}/yaml-cpp/src/*.cpp)
add_library(yaml-cpp STATIC ${yaml_sources})
target_include_directories(yaml-cpp SYSTEM PUBLIC ${NINES_WEB_SOURCES}/yaml-cpp/include)
add_library(pugixml STATIC ${NINES_WEB_SOURCES}/pugixml/src/pugixml.cpp)
target_include_directories(pugixml SYSTEM PUBLIC ${NINES_WEB_SOURCES}/pugixml/src)
add_library(pugixml::pugixml ALIAS pugixml)
add_library(utf8proc STATIC ${NINES_WEB_SOURCES}/utf8proc/utf8proc.c)
target_include_directories(utf8proc SYSTEM PUBLIC ${NINES_WEB_SOURCES}/utf8proc)
add_library(nines::utf8proc ALIAS utf8proc)

# The files that call HDF5. If the workbench could reach one of their functions, linking would fail.
file(GLOB nines_unavailable_sources ${PROJECT_SOURCE_DIR}/analysis/export/hdf5_*.cpp ${PROJECT_SOURCE_DIR}/analysis/export/guarded_reading.cpp)
