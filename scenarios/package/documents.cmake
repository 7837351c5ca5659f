# Writes the manual pages to OUT/man and the shell completions to OUT/completions: cmake -D NINES=build/release/nines -D OUT=folder -P documents.cmake
function(print file)
  execute_process(COMMAND ${NINES} ${ARGN} OUTPUT_FILE ${file} RESULT_VARIABLE code)
  if(code)
    message(FATAL_ERROR "nines ${ARGN} ended with ${code}")
  endif()
endfunction()

file(REMOVE_RECURSE ${OUT})
file(MAKE_DIRECTORY ${OUT}/man ${OUT}/completions)
print(${OUT}/completions/nines completion bash)
print(${OUT}/completions/_nines completion zsh)
print(${OUT}/completions/nines.fish completion fish)
print(${OUT}/man/nines.1 manual)

# The manual page nines(1) lists the pages of all commands.
file(STRINGS ${OUT}/man/nines.1 others REGEX "^\\.BR nines\\\\-")
foreach(line ${others})
  string(REGEX REPLACE "^\\.BR nines\\\\-([^ ]+) .*$" "\\1" command "${line}")
  string(REPLACE "\\-" "-" command "${command}")
  print(${OUT}/man/nines-${command}.1 manual ${command})
endforeach()

# Debian packages contain compressed manual pages. -n leaves out the time stamp, so that the files always have the same bytes.
find_program(GZIP gzip)
if(GZIP)
  file(GLOB pages ${OUT}/man/*.1)
  execute_process(COMMAND ${GZIP} -9n ${pages} COMMAND_ERROR_IS_FATAL ANY)
endif()
file(TOUCH ${OUT}/stamp)
