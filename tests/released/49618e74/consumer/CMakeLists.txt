# A program that uses nines as a library: cmake -S . -B build -DCMAKE_PREFIX_PATH=<where nines is installed>
cmake_minimum_required(VERSION 3.25)
project(sprinklers LANGUAGES CXX)

find_package(nines 0.1 REQUIRED)

add_executable(sprinklers main.cpp)
target_link_libraries(sprinklers PRIVATE nines::run)
