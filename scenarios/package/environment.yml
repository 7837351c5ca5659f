# The compiler and libraries for a build without root; see scenarios/guide/install.md.
# Random123 is not in this list: it consists of headers, which the manual says how to get.
# The versions are kept close to those of Debian 13.
name: nines
channels: [conda-forge]
dependencies:
  - gcc_linux-64=14
  - gxx_linux-64=14
  - gxx=14
  - cmake
  - ninja
  - libboost-devel<1.87
  - eigen=3.4
  - hdf5=1.14
  - spdlog
  - fmt<12
  - yaml-cpp
  - pugixml
  - nlohmann_json
  - cpp-expected
  - fast_float
  - libutf8proc
  # For tests/run.sh.
  - gtest
  - gmock
  - git
  - xz
  - patch
  - python
  - pip
  - setuptools
  - wheel
  - xarray
  - h5netcdf
  - h5py
  - netcdf4
  - pandas
  - matplotlib-base
  - jsonschema
  - pyyaml
  - junitparser
