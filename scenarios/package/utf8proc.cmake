# Defines nines::utf8proc. Debian's package of this library has no file for find_package().
if(NOT TARGET nines::utf8proc)
  find_path(UTF8PROC_INCLUDE_DIR utf8proc.h REQUIRED)
  find_library(UTF8PROC_LIBRARY utf8proc REQUIRED)
  add_library(nines::utf8proc INTERFACE IMPORTED GLOBAL)
  target_include_directories(nines::utf8proc INTERFACE ${UTF8PROC_INCLUDE_DIR})
  target_link_libraries(nines::utf8proc INTERFACE ${UTF8PROC_LIBRARY})
endif()
