include(${ROOT}/analysis/report/page/join.cmake)

# Joins page/ into `html`. `transport` is the script that carries requests, relative to page/. It also sets `scripts`, the hashes for script-src, and
# `policy`, the rest of a content security policy that allows no connection.
function(join_workbench transport)
  set(scripts "")
  set(styles "")
  # The film and the report are shown in frames, which inherit the policy. The page itself comes last, so that `html` is its text.
  foreach(folder analysis/report/page/film analysis/report/page/report sim/server/page)
    join_page(${ROOT}/${folder} server.js ${transport})
    string(APPEND scripts " '${script_hash}'")
    string(APPEND styles " '${style_hash}'")
  endforeach()
  set(html "${html}" PARENT_SCOPE)
  set(scripts "${scripts}" PARENT_SCOPE)
  set(policy "default-src 'none'; style-src${styles}; img-src data:; base-uri 'none'; form-action 'none'" PARENT_SCOPE)
endfunction()
