-- Returns its first argument and the number of arguments.
return { ARGV[1], #ARGV }
